/*
 * The happened-before relation of a trace (Lamport 1978, Time, Clocks, and the Ordering of Events). Each event has at
 * most two direct predecessors: its cause, and the previous step of its node. One pass over the trace computes Lamport
 * clocks and vector clocks (Mattern 1989; Fidge 1988) from them. Comparing two steps is then a single lookup.
 *
 * Drops, faults and events without a node belong to the environment. They have a cause, but no process observes them,
 * so they precede only the events that name them as their cause. Crashes and recoveries are steps of their node.
 */
import { assert, type EventId, type NodeId, type Trace, type TraceEvent } from "../../../model/index.ts";
import { TraceError } from "../file/trace-error.ts";
import { type TraceView, viewOf } from "./trace-view.ts";

/** Maximum of events × nodes for which vector clocks are computed. That many entries take 512 MiB. */
const VECTOR_ENTRIES_MAX: number = 134_217_728;

/**
 * One edge of a causal chain. It leads to a later event of the same process, from a send to its delivery or loss, or
 * from any other cause to its effect.
 */
export interface ChainLink {
  readonly from: EventId;
  readonly to: EventId;
  readonly by: "process" | "message" | "cause";
}

/** Queries on the happened-before relation. Every id must belong to an event in the trace. */
export interface Causality {
  /** The event's Lamport clock: one more than the largest clock among its predecessors, starting at 1. */
  lamport(id: EventId): number;
  /** The event's vector clock: for each node, in header order, the number of its steps in the event's causal past. */
  vector(id: EventId): readonly number[];
  /** Whether `a` could have influenced `b`. No event happens before itself. */
  happensBefore(a: EventId, b: EventId): boolean;
  /** Whether neither of two different events could have influenced the other. */
  concurrent(a: EventId, b: EventId): boolean;
  /** A causal chain from `a` to `b` with the fewest messages; undefined unless `a` happens before `b`. */
  chain(a: EventId, b: EventId): readonly ChainLink[] | undefined;
  /** The events that could have influenced `id`, and `id` itself. */
  causalPast(id: EventId): ReadonlySet<EventId>;
}

/** Whether an event is a step of a node, and therefore part of that node's program order. */
export const isStep = ({ kind, node }: TraceEvent): boolean =>
  node !== undefined && kind !== "drop" && kind !== "fault";

const NONE = -1;

/** Arrays indexed by position in the trace: each event's node index (lane), two predecessors and clocks. */
interface Columns {
  readonly laneCount: number;
  readonly lanes: Int32Array;
  readonly before: Int32Array;
  readonly causes: Int32Array;
  readonly lamports: Int32Array;
  readonly vectors: Int32Array;
}

const emptyColumns = (count: number, laneCount: number): Columns => {
  if (count * laneCount > VECTOR_ENTRIES_MAX) {
    throw new TraceError(
      `${count} events of ${laneCount} nodes need more than ${VECTOR_ENTRIES_MAX} vector entries; split the trace`,
    );
  }
  return {
    laneCount,
    lanes: new Int32Array(count).fill(NONE),
    before: new Int32Array(count).fill(NONE),
    causes: new Int32Array(count).fill(NONE),
    lamports: new Int32Array(count),
    vectors: new Int32Array(count * laneCount),
  };
};

/** Merges the clocks of the event at `from` into those of the event at `at`. */
const mergeClocks = ({ vectors, lamports, laneCount }: Columns, at: number, from: number): void => {
  if (from === NONE) return;
  lamports[at] = Math.max(lamports[at]!, lamports[from]!);
  for (let lane = 0; lane < laneCount; lane++) {
    const known = vectors[from * laneCount + lane]!;
    if (known > vectors[at * laneCount + lane]!) vectors[at * laneCount + lane] = known;
  }
};

const computeClocks = (view: TraceView, columns: Columns): void => {
  const { laneCount, lanes, before, causes, lamports, vectors } = columns;
  const laneOf = new Map(view.header.nodes.map(({ id }, lane): [NodeId, number] => [id, lane]));
  const last = new Int32Array(laneCount).fill(NONE);
  for (const [at, event] of view.events.entries()) {
    const lane = isStep(event) ? laneOf.get(event.node!) : undefined;
    const cause = event.cause === undefined ? NONE : view.indexOf(event.cause);
    assert(cause < at, "an event comes after its cause");
    causes[at] = cause;
    mergeClocks(columns, at, cause);
    if (lane !== undefined) {
      lanes[at] = lane;
      before[at] = last[lane]!;
      mergeClocks(columns, at, last[lane]!);
      vectors[at * laneCount + lane]!++;
      last[lane] = at;
    }
    lamports[at]!++;
  }
};

/** The positions of an event's direct predecessors. They may include NONE. */
const parentsOf = ({ before, causes }: Columns, at: number): readonly number[] =>
  before[at] === causes[at] || causes[at] === NONE ? [before[at]!] : [causes[at]!, before[at]!];

const pastOf = (columns: Columns, at: number): Set<number> => {
  const past = new Set([at]);
  for (const position of past) for (const parent of parentsOf(columns, position)) if (parent !== NONE) past.add(parent);
  return past;
};

const reaches = (columns: Columns, from: number, to: number): boolean => {
  const { lanes, laneCount, vectors } = columns;
  if (from >= to) return false;
  const lane = lanes[from]!;
  // Environment events have no vector entry, so search the graph instead.
  if (lane === NONE) return pastOf(columns, to).has(from);
  return vectors[to * laneCount + lane]! >= vectors[from * laneCount + lane]!;
};

const linkBy = ({ lanes }: Columns, events: readonly TraceEvent[], from: number, to: number): ChainLink["by"] => {
  if (lanes[from] !== NONE && lanes[from] === lanes[to]) return "process";
  return events[from]!.kind === "send" ? "message" : "cause";
};

/**
 * A 0-1 breadth-first search backwards from `to`, in which only edges between processes have a cost. Maps each visited
 * position to its successor on a cheapest path to `to`.
 */
const shortestPathSuccessors = (
  { events }: TraceView,
  columns: Columns,
  from: number,
  to: number,
): ReadonlyMap<number, number> => {
  const next = new Map<number, number>();
  const leadsHere = (at: number): boolean =>
    at === from || (at > from && (columns.lanes[from] === NONE || reaches(columns, from, at)));
  for (let round: [number, number][] = [[to, NONE]]; round.length > 0;) {
    const further: [number, number][] = [];
    for (let step = round.pop(); step !== undefined; step = round.pop()) {
      const [at, after] = step;
      if (next.has(at)) continue;
      next.set(at, after);
      if (at === from) return next;
      for (const parent of parentsOf(columns, at)) {
        if (!leadsHere(parent)) continue;
        (linkBy(columns, events, parent, at) === "process" ? round : further).push([parent, at]);
      }
    }
    round = further;
  }
  return next;
};

const chainBetween = (view: TraceView, columns: Columns, from: number, to: number): readonly ChainLink[] => {
  const { events } = view;
  const next = shortestPathSuccessors(view, columns, from, to);
  const chain: ChainLink[] = [];
  for (let at = from; at !== to;) {
    const after = next.get(at);
    assert(after !== undefined, "an event that happens before another reaches it");
    chain.push({ from: events[at]!.id, to: events[after]!.id, by: linkBy(columns, events, at, after) });
    at = after;
  }
  return chain;
};

/**
 * Computes the clocks of all events and returns queries on their causal order.
 *
 * @throws TraceError if events × nodes exceeds `VECTOR_ENTRIES_MAX`.
 */
export const causalityOf = (trace: Trace): Causality => {
  const view = viewOf(trace);
  const { events } = view;
  const columns = emptyColumns(events.length, trace.header.nodes.length);
  computeClocks(view, columns);
  const { laneCount, lamports, vectors } = columns;
  const position = (id: EventId): number => {
    const at = view.indexOf(id);
    assert(at !== NONE, "causal queries refer to events in the trace");
    return at;
  };
  return {
    lamport: (id) => lamports[position(id)]!,
    vector: (id) => [...vectors.subarray(position(id) * laneCount, (position(id) + 1) * laneCount)],
    happensBefore: (a, b) => reaches(columns, position(a), position(b)),
    concurrent: (a, b) =>
      a !== b && !reaches(columns, position(a), position(b)) && !reaches(columns, position(b), position(a)),
    chain: (a, b) =>
      reaches(columns, position(a), position(b)) ? chainBetween(view, columns, position(a), position(b)) : undefined,
    causalPast: (id) => new Set([...pastOf(columns, position(id))].map((at) => events[at]!.id)),
  };
};

/**
 * The events that explain `witnesses`: their causal past, all earlier faults, and the losses of messages sent in that
 * past. Pass the result as a diagram's `only` option.
 */
export const causalSlice = (trace: Trace, witnesses: readonly EventId[]): ReadonlySet<EventId> => {
  const causality = causalityOf(trace);
  const slice = new Set(witnesses.flatMap((id) => [...causality.causalPast(id)]));
  const last = Math.max(-1, ...witnesses);
  for (const { id, kind, cause } of trace.events) {
    if (id > last) break;
    if (kind === "fault" || (kind === "drop" && cause !== undefined && slice.has(cause))) slice.add(id);
  }
  return slice;
};
