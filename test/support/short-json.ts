/** JSON on one line, without quotes. Functions are left out, and so are the stacks of processes. */
export const shortJson = (value: unknown): string => {
  if (Array.isArray(value)) return `[${value.map(shortJson).join(", ")}]`;
  if (typeof value !== "object" || value === null) return typeof value === "function" ? "" : String(value);
  const fields = Object.entries(value).filter(
    ([key, one]) => key !== "stack" && one !== undefined && typeof one !== "function",
  );
  return `{${fields.map(([key, one]) => `${key}: ${shortJson(one)}`).join(", ")}}`;
};
