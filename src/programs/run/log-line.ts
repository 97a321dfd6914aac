/** What pino, bunyan and winston add to every line. */
const routineFields: ReadonlySet<string> = new Set(["level", "time", "timestamp", "pid", "hostname", "name", "v"]);

const fieldsIn = (line: string): { readonly [name: string]: unknown } => {
  try {
    return line.startsWith("{") ? JSON.parse(line) : {};
  } catch {
    return {};
  }
};

/** A JSON log line as its message, its error's message and its other plain fields. Any other line stays as it is. */
export const logLineText = (line: string): string => {
  const { msg, message, err, error, stack: _, ...others } = fieldsIn(line);
  const text = msg ?? message;
  if (typeof text !== "string") return line;
  const cause = Object(err ?? error).message ?? err ?? error;
  const fields = Object.entries(others)
    .filter(([name, value]) => !routineFields.has(name) && typeof value !== "object")
    .map(([name, value]) => `${name}=${value}`);
  const whole = typeof cause === "string" && cause !== text ? `${text}: ${cause}` : text;
  return fields.length === 0 ? whole : `${whole} (${fields.join(", ")})`;
};
