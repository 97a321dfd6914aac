/** `a, b and c` */
export const listed = (parts: readonly string[]): string =>
  parts.length < 2 ? parts.join("") : `${parts.slice(0, -1).join(", ")} and ${parts.at(-1)}`;

/** `a, b and 3 more` */
export const abridged = (parts: readonly string[], countMax: number): string =>
  parts.slice(0, countMax).join(", ") + (parts.length > countMax ? ` and ${parts.length - countMax} more` : "");
