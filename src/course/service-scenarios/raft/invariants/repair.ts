import type { NodeId } from "../../../../model/index.ts";
import type { RaftState } from "../../../../service/consensus/raft/raft-state.ts";
import { processNames } from "../../../../tools/checkers/properties/process-names.ts";
import {
  type AnyProperty,
  type Inspection,
  property,
  type RunSite,
} from "../../../../tools/checkers/properties/property.ts";
import {
  durableLogAt,
  type End,
  entryIn,
  holds,
  logAt,
} from "../../../textbook/consensus/raft/invariants/server-view.setup.ts";

const stateAt = (look: Inspection, node: NodeId, path: string): RaftState | undefined =>
  look.state(node, path) as RaftState | undefined;

/** Records, for each server, the latest committed entry that a leader believes the server to have. */
const recordCounted = (counted: (End | null)[], look: Inspection, path: string, leader: NodeId): void => {
  const { leading, commitIndex, storedIndex } = stateAt(look, leader, path) ?? {};
  if (leading == null) return;
  for (const { node, matchIndex } of [
    ...leading.progress.filter((one) => one !== null),
    { node: leader, matchIndex: storedIndex! },
  ]) {
    const index = Math.min(matchIndex, commitIndex!);
    const term = entryIn(logAt(look, leader, path), index)?.term;
    if (term !== undefined && index > (counted[node]?.index ?? 0)) counted[node] = { index, term };
  }
};

/**
 * A server that takes part still has every committed entry that it acknowledged. A server *takes part* if its vote is
 * not doubtful, so that the vote counts as proof that a candidate's log is complete.
 */
export const keepsAcknowledged = (path: string): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly counted: (End | null)[] }>({
    id: "KeepsAcknowledged",
    kind: "safety",
    text: "A replica that takes part still has all committed entries that it acknowledged.",
    init: ({ nodes }: RunSite) => ({ nodes, counted: nodes.map(() => null) }),
    inspect({ nodes, counted }, look, report) {
      for (const node of nodes) recordCounted(counted, look, path, node);
      for (const node of nodes) {
        const server = stateAt(look, node, path);
        const end = counted[node];
        if (server === undefined || server.doubt !== undefined || end == null) continue;
        report.premise();
        if (!holds(look, node, path, durableLogAt(look, node, path), end))
          report.violated(
            `process ${processNames(node)} takes part without index ${end.index} of term ${end.term}, which was committed with its acknowledgement`,
            look.event,
          );
      }
    },
  });

/** Every repair eventually ends. The property tracks each server's pending repair from the indications of its log. */
export const repairEnds = (path: string): AnyProperty =>
  property<{ readonly pending: Map<NodeId, unknown> }>({
    id: "RepairEnds",
    kind: "liveness",
    port: path,
    text: "A replica with a damaged disk is eventually whole again.",
    init: () => ({ pending: new Map() }),
    on({ pending }, { kind, node, name, args }, report) {
      if (kind === "crash") pending.delete(node);
      if (kind !== "indication" || name !== "repairing") return;
      if (args[0] === null) pending.delete(node);
      else pending.set(node, args[0]);
      report.premise();
    },
    pending({ pending }, { correct }) {
      const node = correct.find((one) => pending.has(one));
      return node === undefined
        ? null
        : `process ${processNames(node)} has not repaired its ${String(pending.get(node))}`;
    },
  });
