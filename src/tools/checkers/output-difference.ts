import { diffPlain } from "../../model/plain/plain.ts";
import { messageText } from "../trace/view/message-text.ts";

const valueWidth = 200;
const differencesMax = 3;

/** A value for the sentence of a verdict, in the notation of diagrams. Unlike a label, it omits no field. */
export const spelledOut = (value: unknown): string => messageText(value, valueWidth);

const partText = (value: unknown): string => (value === undefined ? "missing" : spelledOut([value]).slice(1, -1));

/** Says where an output is wrong: `response.succeeded is true, but must be false`. Empty if no field differs. */
export const outputDifference = (seen: unknown, due: unknown): string =>
  diffPlain(seen, due)
    .filter(({ path }) => !path.endsWith("(order)"))
    .slice(0, differencesMax)
    .map(({ path, before, after }) => `${path || "the result"} is ${partText(before)}, but must be ${partText(after)}`)
    .join("; ");
