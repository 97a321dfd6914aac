import { type AnyProperty, property } from "../../check/index.ts";
import { hashPlain53, type NodeId } from "../../model/index.ts";
import {
  addChunk,
  beginRestore,
  type Incoming,
  type ServiceData,
  type SnapshotChunk,
} from "../apply/service-snapshot.ts";
import { hashOf, hashOrFault, type StateMachine, slicingOf } from "../state-machine.ts";

/** Where each replica hosts the machine. */
const path = "replica.machine";

interface Seen {
  readonly hash: number;
  readonly where: string;
  readonly event: number;
}

interface Known<State> {
  readonly nodes: readonly NodeId[];
  /** The state right after each index, as it was seen first. */
  readonly states: Map<number, Seen>;
  /** The index at which each replica was seen last. */
  readonly at: Map<NodeId, number>;
  /** Snapshots under way, by replica. */
  readonly snapshots: Map<NodeId, Incoming<State, unknown>>;
}

/**
 * SMR4: everything that is replicated is the same right after the same index: the machine's state, the sessions of the
 * clients in their order, the addresses and the time of the service. A snapshot is compared when it is made, not only when
 * some replica restores it. Replicas exchange hashes of the machine's state alone, so SMR2 and SMR3 miss the rest.
 */
export const sameReplicatedState = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  id = "SMR4",
): AnyProperty => {
  const hashOfAll = ({ data, sessions, addresses, timeMs, timeline }: ServiceData<State, unknown>): number =>
    // As lists, since the order of sessions decides which of them expire first.
    hashPlain53([hashOf(machine, data), [...sessions], [...addresses].sort(([a], [b]) => a - b), timeMs, timeline]);
  const compare = (
    s: Known<State>,
    index: number,
    seen: Seen,
    report: { premise(): void; violated(clause: string, ...events: readonly number[]): void },
  ): void => {
    const first = s.states.get(index);
    if (first === undefined) return void s.states.set(index, seen);
    report.premise();
    if (first.hash !== seen.hash)
      report.violated(`right after index ${index} ${first.where} and ${seen.where} differ`, first.event, seen.event);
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
      if (chunk.kind === "service") s.snapshots.set(node, beginRestore(chunk, machine, machine.init()));
      else addChunk(s.snapshots.get(node)!, chunk, slicingOf(machine));
      if (!isLast) return;
      const hash = hashOfAll(s.snapshots.get(node)!);
      s.snapshots.delete(node);
      compare(s, index, { hash, where: `the snapshot of process ${node}`, event }, report);
    },
    inspect(s, look, report) {
      for (const node of look.node === undefined ? s.nodes : [look.node]) {
        const state = look.state(node, path) as (ServiceData<State, unknown> & { readonly index: number }) | undefined;
        if (state === undefined || state.index === 0 || state.index === s.at.get(node)) continue;
        // The replica itself reports a state that is not plain data.
        if (hashOrFault(machine, state.data).hash === null) continue;
        s.at.set(node, state.index);
        compare(
          s,
          state.index,
          { hash: hashOfAll(state), where: `the state of process ${node}`, event: look.event },
          report,
        );
      }
    },
  });
};
