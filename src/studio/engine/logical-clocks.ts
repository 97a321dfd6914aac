/*
 * Logical clocks as a student computes them from the diagram. They tick once for each *dot*: a step of a process, with
 * everything that it sends, indicates and notes. Steps that the diagram never draws, such as a disk write, don't count.
 */
import type { EventId, NodeId, TraceEvent } from "../../model/index.ts";
import { causalityOf, kindsDrawn, type TraceView } from "../../tools/trace/index.ts";
import { partsOfStep } from "../../tools/trace/scene/positions.ts";

/** The clocks of one dot. */
export interface Clocks {
  readonly lamport: number;
  readonly vector: readonly number[];
}

/** The dots of a run and their clocks. */
export interface LogicalClocks {
  /** For each event of a dot, the first event of that dot. */
  readonly dots: ReadonlyMap<EventId, EventId>;
  /** Null for an event that is not a step of a process, such as a loss or a crash. */
  readonly clocksOf: (id: EventId) => Clocks | null;
}

/** No handler runs for these events. */
const outside: ReadonlySet<string> = new Set(["drop", "fault", "crash", "pause"]);

const dotsOf = ({ events, indexOf }: TraceView): ReadonlyMap<EventId, EventId> => {
  const steps = new Map<EventId | undefined, EventId>();
  const latest = new Map<NodeId, { readonly step: EventId; readonly dot: EventId }>();
  const dots = new Map<EventId, EventId>();
  const delivered = new Set(events.filter(({ kind }) => kind === "deliver").map(({ cause }) => cause));
  for (const { id, kind, node, peer, cause } of events) {
    if (node === undefined || outside.has(kind)) continue;
    const before = latest.get(node);
    // The completion of a write is a step of its own: the outputs that waited for it leave later.
    const joins = partsOfStep.has(kind) && kind !== "disk" && events[indexOf(cause ?? -1)]?.node === node;
    const causing = joins ? steps.get(cause) : undefined;
    const step = causing !== undefined && causing >= (before?.step ?? causing) ? causing : id;
    steps.set(id, step);
    if (!kindsDrawn.has(kind)) continue;
    // A message of a process to itself is drawn only where it arrives.
    if (before?.step !== step && kind === "send" && peer === node && delivered.has(id)) continue;
    if (before?.step !== step) latest.set(node, { step, dot: id });
    dots.set(id, latest.get(node)!.dot);
  }
  return dots;
};

/** Computes the Lamport and vector clocks of all dots. */
export const logicalClocksOf = (view: TraceView): LogicalClocks => {
  const dots = dotsOf(view);
  const asDot = (event: TraceEvent): TraceEvent => ({ ...event, cause: dots.get(event.cause ?? -1) });
  const events = view.events.filter(({ id }) => dots.get(id) === id).map(asDot);
  const { lamport, vector } = causalityOf({ header: view.header, events });
  const clocksOf = (id: EventId): Clocks | null => {
    const dot = dots.get(id);
    return dot === undefined ? null : { lamport: lamport(dot), vector: vector(dot) };
  };
  return { dots, clocksOf };
};
