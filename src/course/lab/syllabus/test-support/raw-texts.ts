const raw = /\d\.\d{4,}|\b(?:null|undefined|NaN|Infinity)\b|\[object /;

/** The strings anywhere in some plain data that show an unformatted value. */
export const rawTextsIn = (data: unknown): readonly string[] => {
  if (typeof data === "string") return raw.test(data) ? [data] : [];
  return typeof data === "object" && data !== null ? Object.values(data).flatMap(rawTextsIn) : [];
};
