import type { Slot } from "../../../service/consensus/pbft/state.ts";
import type { Cell, Snapshot, StateView } from "../../../tools/simulator/index.ts";
import { idText } from "../../../tools/trace/view/scalar-text.ts";
import { replicaOf } from "../../textbook/byzantine/pbft/pbft.views.ts";
import { processLists, processTable } from "../raft/scenarios/raft.views.ts";

const slotsShownMax = 6;

/** A slot in the notation of the messages. The pre-prepare counts as the primary's vote. */
const slotCell = ({ sequence, order, prepares, commits, isPrepared, executedAs, certificate }: Slot): Cell => {
  const digest = order?.body.digest;
  const votes = 1 + prepares.filter(({ body }) => body.digest === digest).length;
  const matching = commits.filter((commit) => commit.digest === digest).length;
  const parts = [
    ...(order === null ? ["no proposal"] : [`v${order.body.view} ${idText(digest!)}`, `votes ${votes}`]),
    ...(isPrepared
      ? ["prepared"]
      : certificate === null
        ? []
        : [`was prepared as ${idText(certificate.order.body.digest)}`]),
    ...(matching === 0 ? [] : [`commits ${matching}`]),
    ...(executedAs === null ? [] : [executedAs === digest ? "executed" : `executed ${idText(executedAs)}`]),
  ];
  return { text: `n${sequence}`, detail: `(${parts.join(", ")})` };
};

/** The view, the progress and the last slots of each replica. */
export const replicaViews = (snapshot: Snapshot): readonly StateView[] => [
  ...processTable(snapshot, "The replicas", ["view", "executed", "stable checkpoint"], (node) => {
    const s = replicaOf(node, snapshot);
    return s && [s.isInView ? s.view : `changing to ${s.view}`, s.executed, s.stable.sequence];
  }),
  ...processLists(snapshot, "Slots", (node) => {
    const slots = replicaOf(node, snapshot)?.slots;
    return (
      slots &&
      [...slots.values()]
        .sort((a, b) => a.sequence - b.sequence)
        .slice(-slotsShownMax)
        .map(slotCell)
    );
  }),
];
