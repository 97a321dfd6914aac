import type { Trace } from "../../../model/index.ts";
import { countedAs } from "../../trace/index.ts";

/** The given events and all events that happen before them, by program order and messages. */
const causalPast = ({ events }: Trace, ends: readonly number[]): Set<number> => {
  const byId = new Map(events.map((event) => [event.id, event]));
  const previous = new Map<number, number>();
  const last = new Map<number, number>();
  for (const { id, node, kind } of events) {
    // Drops and faults are not steps of the node: for example, it never learns that a message was lost.
    if (node === undefined || kind === "drop" || kind === "fault" || kind === "pause") continue;
    const before = last.get(node);
    if (before !== undefined) previous.set(id, before);
    last.set(node, id);
  }
  const past = new Set<number>();
  const open = [...ends];
  for (let id = open.pop(); id !== undefined; id = open.pop()) {
    if (past.has(id) || !byId.has(id)) continue;
    past.add(id);
    const before = previous.get(id);
    if (before !== undefined) open.push(before);
    const cause = byId.get(id)?.cause;
    if (cause !== undefined) open.push(cause);
  }
  return past;
};

/**
 * The events that make up a counterexample. For safety, these are the causal past of the violating events, plus the
 * faults that occurred before the last of them. For liveness, they are the whole run.
 */
export const sliceOf = (trace: Trace, ends: readonly number[], kind: "safety" | "liveness"): Set<number> => {
  if (kind === "liveness") return new Set(trace.events.map(({ id }) => id));
  const past = causalPast(trace, ends);
  const last = Math.max(...ends);
  // Include a lost message if its send is in the slice, since it explains what the receiver did not learn.
  for (const event of trace.events) {
    if (event.id > last) break;
    const { kind: what, cause } = event;
    if (what === "drop" && cause !== undefined && past.has(cause)) past.add(event.id);
    else if (what === "fault" || what === "pause" || what === "crash" || what === "recover") past.add(event.id);
  }
  return past;
};

/** The length of a counterexample: the number of deliveries, losses, timeouts, faults and client calls in the slice. */
export const countEvents = (trace: Trace, slice: ReadonlySet<number>): number =>
  trace.events.reduce((count, event) => count + (slice.has(event.id) && countedAs(event) !== undefined ? 1 : 0), 0);
