import type { Trace } from "../../model/index.ts";
import { kindsDrawn } from "../../tools/trace/index.ts";

/** A trace without the calls between the layers of a process, so that a causal chain has only events of the diagram. */
export const outerTrace = ({ header, events }: Trace): Trace => ({
  header,
  events: events.filter(({ kind }) => kindsDrawn.has(kind)),
});
