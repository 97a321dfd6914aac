import { quoteBack } from "../../model/text/nearest.ts";
import { exactText, type Fields, isFields, parseExact } from "./exact-json.ts";

/** A message. `line` is its JSON as the sender wrote it, which begins with `{` and has no `id`. */
export interface Envelope {
  readonly src: string;
  readonly dest: string;
  readonly line: string;
}

export const envelopeOf = (src: string, dest: string, body: unknown): Envelope => ({
  src,
  dest,
  line: exactText({ src, dest, body }),
});

/** The body with exact numbers. A body that is not an object has no fields. */
export const bodyOf = ({ line }: Envelope): Fields => {
  const { body } = parseExact(line) as Fields;
  return isFields(body) ? body : {};
};

const form = 'Each line must be one JSON object with "src", "dest" and "body".';
const depthMax = 500;

/** Whether a value is nested so deeply that recursive code, such as `JSON.stringify`, would overflow the stack. */
const isTooDeep = (value: unknown, depth: number): boolean =>
  typeof value === "object" &&
  value !== null &&
  (depth > depthMax || Object.values(value).some((inner) => isTooDeep(inner, depth + 1)));

/**
 * Parses a line of a node's standard output. If the line is not a message, returns the reason, worded as the rest of a
 * sentence about the node.
 */
export const readEnvelope = (line: string, isAddress: (name: string) => boolean): Envelope | string => {
  let message: unknown;
  try {
    message = JSON.parse(line);
  } catch {
    return `printed a line to standard output that is not valid JSON: ${quoteBack(line)}. Print debug text to standard error, and each message on one line.`;
  }
  if (!isFields(message))
    return `printed ${quoteBack(line)} to standard output. ${form} Print debug text to standard error.`;
  const { src, dest, body, id } = message;
  if (typeof src !== "string" || typeof dest !== "string" || body === undefined) {
    const field = typeof src !== "string" ? "src" : typeof dest !== "string" ? "dest" : "body";
    return `sent a message without a valid "${field}". ${form}`;
  }
  const names = Object.keys(message);
  if (names.length > (id === undefined ? 3 : 4)) {
    const extra = names.find((name) => !["src", "dest", "body", "id"].includes(name))!;
    return `sent a message with the field ${quoteBack(extra)} outside its body. Move it into "body".`;
  }
  if (!isAddress(src) || !isAddress(dest))
    return `sent a message ${isAddress(src) ? `to ${quoteBack(dest)}` : `from ${quoteBack(src)}`}, which is not a node, client or service. Use the names that init provides.`;
  if (line.length > 2 * depthMax && isTooDeep(body, 1))
    return `sent a message that is nested more than ${depthMax} levels deep. Send flatter data.`;
  if (id === undefined) return { src, dest, line: line.trim() };
  return envelopeOf(src, dest, (parseExact(line) as Fields)["body"]);
};
