import { clone, describe, diffPlain, equal, type NodeId } from "../../../model/index.ts";
import type { HostState } from "../../../service/replication/apply/host-options.ts";
import {
  addChunk,
  beginRestore,
  type IncomingSnapshot,
  type ServiceData,
  type SnapshotChunk,
} from "../../../service/replication/apply/service-snapshot.ts";
import {
  hashOrFault,
  initialStateOf,
  type StateMachine,
  slicingOf,
} from "../../../service/replication/state-machine.ts";
import { type AnyProperty, property } from "../../../tools/checkers/index.ts";

/** The path of the module that hosts the state machine. */
const path = "replica.machine";

/** The replicated state in a form that can be compared. The state machine's own state is reduced to its hash. */
const comparableOf = <State>(
  { sessions, addresses, timeMs, timeline, transactions }: ServiceData<State, unknown>,
  dataHash: unknown,
) => ({
  // As a list, since the order of the sessions decides which expire first.
  sessions: [...sessions].map(([id, session]) => ({ id, ...session })),
  addresses: [...addresses].sort(([a], [b]) => a - b),
  timeMs,
  timeline,
  ...(transactions && { transactions }),
  dataHash,
});

/** With transactions, no code of the user may run on the replicated state, and replicas ignore a custom `hash`. */
const hasher = <State>(
  machine: Pick<StateMachine<State, never, unknown>, "name" | "hash">,
  { transactions }: ServiceData<State, unknown>,
) => (transactions === undefined ? machine : { name: machine.name });

interface Seen {
  readonly state: ReturnType<typeof comparableOf>;
  readonly node: NodeId;
  readonly where: string;
  readonly event: number;
}

const differenceText = (index: number, first: Seen, second: Seen): string => {
  const { path: part, before, after } = diffPlain(first.state, second.state)[0]!;
  const [one, other] = [before, after].map((value) => (value === undefined ? "missing" : describe(value, 100)));
  const again = first.node === second.node && first.where === second.where;
  const sides = again
    ? `${first.where} before its restart and its state afterwards`
    : `${first.where} and ${second.where}`;
  if (part === "dataHash") return `right after index ${index}, ${sides} differ, because their state machines do`;
  return `right after index ${index}, ${sides} differ in ${part}: ${one} in the first, ${other} in the second`;
};

interface Known<State> {
  readonly nodes: readonly NodeId[];
  /** For each log index, the state of the first replica that was seen at that index. Others are compared with it. */
  readonly states: Map<number, Seen>;
  /** The last index at which each replica was inspected. */
  readonly at: Map<NodeId, number>;
  /** Snapshots in progress, by replica. */
  readonly snapshots: Map<NodeId, IncomingSnapshot<State, unknown>>;
}

/**
 * SMR4: the whole replicated state is the same right after the same index: the state machine's state, the sessions and
 * their order, the addresses, the service time and the timeline. Snapshots are compared when they are taken, even if no
 * replica restores them. SMR2 and SMR3 cover only the state machine's state.
 */
export const sameReplicatedState = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  id = "SMR4",
): AnyProperty => {
  const compare = (
    s: Known<State>,
    index: number,
    seen: Seen,
    report: { premise(): void; violated(clause: string, ...events: readonly number[]): void },
  ): void => {
    const first = s.states.get(index);
    if (first === undefined) return void s.states.set(index, clone(seen));
    report.premise();
    if (!equal(first.state, seen.state)) report.violated(differenceText(index, first, seen), first.event, seen.event);
  };
  return property<Known<State>>({
    id,
    kind: "safety",
    port: path,
    text: "Replicas and their snapshots hold the same state, sessions and addresses right after the same index of the log.",
    init: ({ nodes }) => ({ nodes, states: new Map(), at: new Map(), snapshots: new Map() }),
    on(s, { kind, node, event, name, args }, report) {
      if (kind === "crash") {
        s.at.delete(node);
        s.snapshots.delete(node);
      }
      if (kind !== "indication" || name !== "sliced") return;
      const [index, , chunk, isLast] = args as readonly [number, number, SnapshotChunk, boolean];
      if (chunk.kind === "service") s.snapshots.set(node, beginRestore(chunk, machine, initialStateOf(machine)));
      else if (!s.snapshots.has(node))
        return report.violated(`a snapshot of process ${node} lacks its first chunk`, event);
      // Skip a checkpoint, because it can't be restored without its files. Its state is compared when a replica
      // restores it.
      else if (s.snapshots.get(node)!.isCheckpoint === true) return;
      else addChunk(s.snapshots.get(node)!, chunk, slicingOf(machine));
      if (!isLast) return;
      const snapshot = s.snapshots.get(node)!;
      s.snapshots.delete(node);
      const { hash, fault } = hashOrFault(hasher(machine, snapshot), snapshot.data);
      if (fault !== null) return report.violated(fault, event);
      const state = comparableOf(snapshot, hash);
      compare(s, index, { state, node, where: `the snapshot of process ${node}`, event }, report);
    },
    inspect(s, look, report) {
      for (const node of look.node === undefined ? s.nodes : [look.node]) {
        const state = look.state(node, path) as HostState<State, unknown, unknown> | undefined;
        if (state === undefined || state.applying !== undefined || state.index === 0 || state.index === s.at.get(node))
          continue;
        // The base will replace a frozen state, so that may differ.
        if (state.transactions?.version === null) continue;
        const { hash, fault } = hashOrFault(hasher(machine, state), state.data);
        // The replica itself reports a state that is not plain data.
        if (fault !== null && machine.hash === undefined) continue;
        if (fault !== null) return report.violated(fault, look.event);
        s.at.set(node, state.index);
        compare(
          s,
          state.index,
          { state: comparableOf(state, hash), node, where: `the state of process ${node}`, event: look.event },
          report,
        );
      }
    },
  });
};
