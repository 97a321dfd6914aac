/** The paths of all fields in a JSON value, such as `.replicas[].id`. */
export const fieldsIn = (value: unknown, at = ""): readonly string[] => {
  if (Array.isArray(value)) return [...new Set(value.flatMap((item) => fieldsIn(item, `${at}[]`)))];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([name, field]) => [`${at}.${name}`, ...fieldsIn(field, `${at}.${name}`)]);
};

/** The released paths that an output lacks. */
export const missingFields = (released: readonly string[], output: unknown): readonly string[] => {
  const printed = fieldsIn(output);
  return released.filter((path) => !printed.includes(path));
};
