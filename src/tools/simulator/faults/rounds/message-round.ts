import type { Message } from "../../../../model/index.ts";
import { payloadFields, unwrapped } from "../../../trace/view/envelopes.ts";
import type { Setup } from "../../scenario/scenario.ts";
import { isList, isRecord } from "../traitors/message-parts.ts";

/** Links, signatures and certificates nest a field at most this deep. */
const depthMax = 8;
const phaseFields: ReadonlySet<string> = new Set(["kind", "type", "tag", "op", "phase", "step"]);

const isRound = (value: unknown): value is number | bigint => Number.isFinite(value) || typeof value === "bigint";

const highest = (value: unknown, field: string, opensLists: boolean, depth: number): number => {
  let found = Number.NEGATIVE_INFINITY;
  if (depth > depthMax) return found;
  if (isRecord(value)) {
    if (isRound(value[field])) found = Number(value[field]);
    for (const name in value) found = Math.max(found, highest(value[name], field, opensLists, depth + 1));
  } else if (opensLists && isList(value))
    for (const item of value) found = Math.max(found, highest(item, field, opensLists, depth + 1));
  return found;
};

/**
 * A message may quote certificates of earlier rounds, so the highest number is its own. Lists can be long and rarely
 * have that number, so they are searched last.
 */
const inField = (body: unknown, field: string): string | undefined => {
  const outside = highest(body, field, false, 0);
  const round = isRound(outside) ? outside : highest(body, field, true, 0);
  return isRound(round) ? `${field} ${round}` : undefined;
};

const computed = (body: unknown, roundOf: (message: never) => unknown): string | undefined => {
  try {
    const parts = [roundOf(body as never)].flat();
    return parts.length > 0 && parts.every(isRound) ? `round ${parts.join(".")}` : undefined;
  } catch {
    // A lie may be malformed. A function that fails on every message gets a note in the verdict.
    return undefined;
  }
};

/** Links wrap a message in envelopes that its protocol never sees, so the function is tried on each layer. */
const inLayers = (body: unknown, roundOf: (message: never) => unknown, depth: number): string | undefined => {
  const round = computed(body, roundOf);
  if (round !== undefined || depth === depthMax || !isRecord(body)) return round;
  const payload = payloadFields.find((name) => body[name] !== undefined);
  return payload === undefined ? undefined : inLayers(body[payload], roundOf, depth + 1);
};

/** The name of a message's round, such as `view 2`. Undefined if the message has none. */
export const roundNameOf = (body: unknown, roundOf: Setup["roundOf"]): string | undefined => {
  if (roundOf === undefined || roundOf === null) return undefined;
  return typeof roundOf === "string" ? inField(body, roundOf) : inLayers(body, roundOf, 0);
};

const tagsOf = (value: unknown): string => {
  if (Array.isArray(value)) return typeof value[0] === "string" ? value[0] : "";
  if (!isRecord(value)) return "";
  const tags = Object.keys(value).filter((name) => phaseFields.has(name) && typeof value[name] === "string");
  return (tags.length > 0 ? tags.map((name) => value[name]) : Object.keys(value)).join();
};

/**
 * Identifies the phase of a round to which a message belongs, such as all prepares. Unlike `kindOf`, it ignores whether
 * the message quotes a certificate.
 */
export const phaseOf = ({ channel, body }: Pick<Message, "channel" | "body">): string => {
  const message = unwrapped(body);
  const parts = isRecord(message) ? Object.values(message) : [];
  // In `{ kind: "vote", vote: io.sign({ phase, … }) }`, the phase is in the signed part.
  const signed = parts.find((part) => isRecord(part) && "signer" in part);
  return `${channel} ${tagsOf(message)} ${tagsOf(unwrapped(signed))}`;
};
