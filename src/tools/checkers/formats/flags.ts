const flags: ReadonlyMap<string, boolean> = new Map([
  ...["true", "t", "yes", "1"].map((word) => [word, true] as const),
  ...["false", "f", "no", "0"].map((word) => [word, false] as const),
]);

/** A boolean as programs and databases write it; undefined for any other value. */
export const flagOf = (value: unknown): boolean | undefined => {
  if (typeof value === "boolean") return value;
  return typeof value === "string" || typeof value === "number" ? flags.get(`${value}`.toLowerCase()) : undefined;
};
