import type { NodeId, TraceEvent } from "../../../model/index.ts";
import { checkLinearizability, type Operation, specifications } from "../../../tools/checkers/index.ts";
import {
  type Cell,
  hueOf,
  type IntervalsView,
  type QuorumsView,
  type Snapshot,
  type StateView,
  type TableView,
  type Tone,
} from "../../../tools/simulator/index.ts";
import type { Answered, Asked } from "./quorum-call.ts";
import type { Versioned } from "./timestamp.ts";

type Value = string | null;
type Input = { readonly kind: "read" } | { readonly kind: "write"; readonly value: Value };

/** A read or a write. Its times are positions in the sequence of all calls and returns. */
export interface RegisterOperation extends Operation<Input, Value> {
  readonly node: NodeId;
  /** The events from its call to its return, or to the present. */
  readonly events: readonly TraceEvent[];
}

/** The linearization point of each operation that has one. */
export type Points = ReadonlyMap<RegisterOperation, number>;

const shownMax = 6;

const valueIn = ({ data }: TraceEvent): Value => (data as readonly Value[])[0] ?? null;

/**
 * The reads and writes of a run. Each gets its own client id, because an operation that a crash interrupts stays
 * pending while its process starts the next one.
 */
export const operationsOf = ({ events }: Snapshot): readonly RegisterOperation[] => {
  const ends = events.filter(({ kind }) => kind === "call" || kind === "answer");
  return ends.flatMap((call, invokedAt) => {
    if (call.kind !== "call") return [];
    const next = ends.find(({ node }, at) => at > invokedAt && node === call.node);
    return {
      process: invokedAt,
      node: call.node!,
      input: call.name === "write" ? { kind: "write", value: valueIn(call) } : { kind: "read" },
      invokedAt,
      events: events.slice(events.indexOf(call), next && events.indexOf(next)),
      ...(next?.kind === "answer" && { returnedAt: ends.indexOf(next) }),
      ...(next?.name === "readReturn" && { output: valueIn(next) }),
    };
  });
};

/** A value has the colour of its version: the first one written, the second, and so on. */
export const toneOfValue = (value: Value | undefined, events: readonly TraceEvent[]): Tone => {
  const written = events.filter(({ kind, name }) => kind === "call" && name === "write").map(valueIn);
  return written.includes(value ?? null) ? hueOf(written.indexOf(value!) + 1) : "plain";
};

/** An operation in a few words, in the colour of its value. */
export const operationCell = ({ input, output }: RegisterOperation, { events }: Snapshot): Cell => {
  if (input.kind === "write") return { text: `write ${input.value}`, tone: toneOfValue(input.value, events) };
  return { text: output === undefined ? "read" : `read ${output ?? "nothing"}`, tone: toneOfValue(output, events) };
};

/**
 * A linearization point for each operation, in the order that the checker finds, and each as early as possible. Empty
 * if the history is not linearizable.
 */
export const linearizationPoints = (operations: readonly RegisterOperation[]): Points => {
  const result = checkLinearizability(operations, specifications.register<Value>(null), { stepsMax: 100_000 });
  if (result.verdict !== "holds") return new Map();
  const witness = result.witness.map(({ process }) => operations.find((one) => one.process === process)!);
  // A pending write has taken effect only if a read has returned its value.
  const order = witness.filter(
    ({ returnedAt, input }) =>
      returnedAt !== undefined || (input.kind === "write" && operations.some(({ output }) => output === input.value)),
  );
  const gaps = order.map((_, at) => Math.max(...order.slice(0, at + 1).map(({ invokedAt }) => invokedAt)));
  return new Map(
    order.map((one, at) => {
      const first = gaps.indexOf(gaps[at]!);
      const last = gaps.lastIndexOf(gaps[at]!);
      return [one, gaps[at]! + (at - first + 0.5) / (last - first + 1)];
    }),
  );
};

/** The latest operations as intervals, with their points. The `wrong` ones are red. */
export const intervalsView = (
  snapshot: Snapshot,
  all: readonly RegisterOperation[],
  points: Points,
  wrong: readonly RegisterOperation[] = [],
): IntervalsView => ({
  kind: "intervals",
  title: `${all.length > shownMax ? `The last ${shownMax} operations` : "Operations"}, from call to return`,
  axis: "order",
  rows: snapshot.names.map((name, node) => ({
    name,
    intervals: all
      .slice(-shownMax)
      .filter((one) => one.node === node)
      .map((one) => ({
        ...operationCell(one, snapshot),
        ...(wrong.includes(one) && { tone: "bad" as const }),
        from: one.invokedAt,
        to: one.returnedAt,
        point: points.get(one),
      })),
  })),
});

/** The value at a replica, with its version after `prefix`. */
export const copyCell = (node: number, { state, events }: Snapshot, prefix: "version " | "v"): Cell => {
  const stored = state<{ readonly stored: Versioned<string> } | undefined>(node, "")?.stored;
  if (stored?.value == null) return { text: "–" };
  return {
    text: stored.value,
    detail: `${prefix}${stored.timestamp.counter}`,
    tone: toneOfValue(stored.value, events),
  };
};

/** The value and version at each replica. */
export const copiesView = (snapshot: Snapshot): TableView => ({
  kind: "table",
  title: "The copies",
  columns: snapshot.names,
  rows: [{ name: "stores", cells: snapshot.names.map((_, node) => copyCell(node, snapshot, "version ")) }],
});

/**
 * The replicas whose answers an operation has counted. Late answers to earlier calls are excluded by their call
 * numbers.
 */
export const answerersOf = ({ events, node }: RegisterOperation): readonly NodeId[] => {
  const own = events.filter((one) => one.node === node);
  const fieldsOf = ({ data }: TraceEvent): Partial<Asked<unknown> & Answered<unknown>> => Object(data);
  const question = own.find((one) => one.kind === "send" && fieldsOf(one).question !== undefined);
  if (question === undefined) return [];
  const { call, question: asked } = fieldsOf(question);
  return own.flatMap((one) => {
    const { answer, call: answered } = fieldsOf(one);
    const fits = answer !== undefined && (answer === "ack") !== (asked === "consult");
    return one.kind === "deliver" && fits && answered?.number === call?.number ? one.peer! : [];
  });
};

/** The replicas that have answered the latest write, and the latest read. */
export const quorumsView = (
  snapshot: Snapshot,
  operations: readonly RegisterOperation[] = operationsOf(snapshot),
): readonly QuorumsView[] => {
  const sets = (["write", "read"] as const).flatMap((kind) => {
    const latest = operations.findLast(({ input }) => input.kind === kind);
    if (latest === undefined) return [];
    const tone = kind === "read" ? "amber" : operationCell(latest, snapshot).tone!;
    const isDone = latest.returnedAt !== undefined;
    return { name: isDone ? `${kind} quorum` : `${kind}, not done`, tone, members: answerersOf(latest), isDone };
  });
  if (sets.length === 0) return [];
  // The answers are a quorum only once the operation has returned.
  const [write, read] = sets;
  const isDisjoint = write?.isDone && read?.isDone && !write.members.some((one) => read.members.includes(one));
  const note = isDisjoint ? { note: { text: "The two quorums do not overlap." } } : {};
  return [
    {
      kind: "quorums",
      title: "Who has answered",
      members: snapshot.names,
      sets: sets.map(({ isDone: _isDone, ...set }) => set),
      ...note,
    },
  ];
};

/** The sizes of the quorums, and whether they must overlap. */
export const sizesView = (r: number, w: number, n: number): StateView => {
  const sum: Cell =
    r + w > n
      ? { text: `${r} + ${w} > ${n}: they must overlap`, tone: "good" }
      : { text: `${r} + ${w} ≤ ${n}: they need not overlap`, tone: "bad" };
  const lines = [{ text: `r = ${r}, w = ${w}, n = ${n}` }, sum];
  return { kind: "lines", title: "Read quorum r, write quorum w", lines };
};

/** For a register whose operations have one phase: the copies, and the quorums of the latest write and read. */
export const quorumViews = (snapshot: Snapshot): readonly StateView[] => [
  copiesView(snapshot),
  ...quorumsView(snapshot),
];

/** The operations with their linearization points, and the copies. */
export const historyViews = (snapshot: Snapshot): readonly StateView[] => {
  const operations = operationsOf(snapshot);
  return [intervalsView(snapshot, operations, linearizationPoints(operations)), copiesView(snapshot)];
};
