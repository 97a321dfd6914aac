import { shortened } from "../shortened.ts";

/** What pino, bunyan and winston add to every line. */
const routineFields: ReadonlySet<string> = new Set(["level", "time", "timestamp", "pid", "hostname", "v"]);

const fieldsIn = (line: string): { readonly [name: string]: unknown } => {
  try {
    return line.startsWith("{") ? JSON.parse(line) : {};
  } catch {
    return {};
  }
};

const textOf = (value: unknown): string => (typeof value === "string" ? value : shortened(JSON.stringify(value), 30));

/** A JSON log line as its message, its error's message and the start of its other fields. Any other line stays as it is. */
export const logLineText = (line: string): string => {
  const { msg, message, err, error, stack: _, ...others } = fieldsIn(line);
  const text = msg ?? message;
  if (typeof text !== "string") return line;
  const cause = Object(err ?? error).message ?? err ?? error;
  const fields = Object.entries(others)
    .filter(([name]) => !routineFields.has(name))
    .map(([name, value]) => `${name}=${textOf(value)}`);
  const whole = cause === undefined || cause === text ? text : `${text}: ${textOf(cause)}`;
  return fields.length === 0 ? whole : `${whole} (${fields.join(", ")})`;
};
