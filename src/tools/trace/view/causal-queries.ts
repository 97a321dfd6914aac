// Queries on the happened-before order of a trace. A trace of real processes may not link every delivery to its send,
// so an answer can be "unknown".
import type { EventId, TraceEvent } from "../../../model/index.ts";
import { type Causality, isStep } from "./causality.ts";
import type { TraceView } from "./trace-view.ts";

/** The causal relation of one event to another. */
export type Relation = "before" | "after" | "concurrent" | "same" | "unknown";

/** Deliveries from other nodes that have no link to their send. */
const unlinkedDeliveries = ({ events }: TraceView): readonly TraceEvent[] =>
  events.filter(({ kind, cause, node, peer }) => kind === "deliver" && cause === undefined && peer !== node);

/**
 * Returns a function that relates two events. It reports "concurrent" only if no unlinked delivery could hide a causal
 * chain.
 */
export const relationsIn = (view: TraceView, { happensBefore }: Causality): ((a: EventId, b: EventId) => Relation) => {
  // Keep only each process's first unlinked delivery: it happens before all the later ones.
  const firsts = [
    ...new Map(
      unlinkedDeliveries(view)
        .toReversed()
        .map(({ node, id }) => [node, id]),
    ).values(),
  ];
  const hasGapInPast = (id: EventId): boolean => firsts.some((gap) => gap === id || happensBefore(gap, id));
  return (a, b) => {
    if (a === b) return "same";
    if (happensBefore(a, b)) return "before";
    if (happensBefore(b, a)) return "after";
    return hasGapInPast(a) || hasGapInPast(b) ? "unknown" : "concurrent";
  };
};

/** The send and the delivery of a message. `receipt` is null if the trace has no delivery. */
export interface CrossingMessage {
  readonly send: EventId;
  readonly receipt: EventId | null;
}

/** Whether a cut is consistent, and the messages that cross it. */
export interface CutVerdict {
  readonly cut: "consistent" | "inconsistent" | "unknown";
  /** Received in the cut, but sent after it. */
  readonly orphans: readonly CrossingMessage[];
  /** Sent in the cut, but not received in it. */
  readonly inTransit: readonly CrossingMessage[];
}

/** Checks the cut whose last events are `frontier`, at most one per process. A consistent cut has no orphan message. */
export const judgeCut = (view: TraceView, frontier: readonly TraceEvent[]): CutVerdict => {
  const last = new Map(frontier.map(({ node, id }) => [node, id]));
  const isInside = ({ node, id }: TraceEvent): boolean => id <= (last.get(node) ?? -1);
  const firstReceipts = new Map<EventId | undefined, TraceEvent>();
  for (const event of view.events)
    if (event.kind === "deliver" && !firstReceipts.has(event.cause)) firstReceipts.set(event.cause, event);
  const orphans: CrossingMessage[] = [];
  const inTransit: CrossingMessage[] = [];
  for (const event of view.events.filter((one) => isStep(one) && isInside(one))) {
    const send = view.sendOf(event);
    if (send?.kind === "send" && !isInside(send)) orphans.push({ send: send.id, receipt: event.id });
    const receipt = firstReceipts.get(event.id);
    if (event.kind === "send" && (receipt === undefined || !isInside(receipt)))
      inTransit.push({ send: event.id, receipt: receipt?.id ?? null });
  }
  if (orphans.length > 0) return { cut: "inconsistent", orphans, inTransit };
  return { cut: unlinkedDeliveries(view).some(isInside) ? "unknown" : "consistent", orphans, inTransit };
};
