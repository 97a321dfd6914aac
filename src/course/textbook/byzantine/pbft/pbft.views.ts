import type { NodeId, TraceEvent } from "../../../../model/index.ts";
import { isReplicaMessage, type ReplicaMessage } from "../../../../service/consensus/pbft/messages.ts";
import type { PbftState, Slot } from "../../../../service/consensus/pbft/state.ts";
import type { Cell, Snapshot, TableView } from "../../../../tools/simulator/index.ts";

/** Undefined for a client, and for a replica that has not started. */
export const replicaOf = (node: NodeId, { state }: Snapshot): PbftState | undefined => state(node, "replica");

const operationText = (operation: unknown): string => {
  const { kind, value = kind } = Object(operation) as { readonly kind?: unknown; readonly value?: unknown };
  return String(value);
};

/** Names a digest by the batch that a pre-prepare carried. An empty batch skips its sequence number. */
export const batchCell = (digest: string, events: readonly TraceEvent[]): Required<Omit<Cell, "detail">> => {
  const batch = events.flatMap(({ kind, data }) => {
    const m = data as ReplicaMessage<unknown>;
    const isOrder = kind === "send" && Object(m).kind === "pre-prepare" && isReplicaMessage(m);
    return isOrder && m.kind === "pre-prepare" && m.order.body.digest === digest ? [m.batch] : [];
  })[0];
  if (batch === undefined) return { text: "unknown", tone: "plain" };
  if (batch.length === 0) return { text: "skip", tone: "amber" };
  return {
    text: batch.length > 1 ? `${batch.length} requests` : operationText(batch[0]!.body.operation),
    tone: "blue",
  };
};

const nothing: Cell = { text: "–" };

const columnOf = (slot: Slot | undefined, { events }: Snapshot): readonly Cell[] => {
  if (slot?.order == null) return [nothing, nothing, nothing, nothing];
  const { digest } = slot.order.body;
  const batch = batchCell(digest, events);
  const count = (votes: number, isEnough: boolean): Cell =>
    isEnough ? { text: `${votes} ✔`, tone: batch.tone } : { text: `${votes}` };
  return [
    batch,
    // The pre-prepare is the primary's vote.
    count(1 + slot.prepares.filter(({ body }) => body.digest === digest).length, slot.isPrepared),
    count(slot.commits.filter((commit) => commit.digest === digest).length, slot.executedAs !== null),
    slot.executedAs === null ? nothing : batchCell(slot.executedAs, events),
  ];
};

/** How far each of these replicas is with one sequence number. */
export const slotView = (snapshot: Snapshot, replicas: readonly NodeId[], sequence: number): TableView => {
  const columns = replicas.map((node) => columnOf(replicaOf(node, snapshot)?.slots.get(sequence), snapshot));
  return {
    kind: "table",
    title: `What each replica has for #${sequence}`,
    columns: replicas.map((node) => snapshot.names[node]!),
    rows: ["proposal", "votes", "commits", "executed"].map((name, row) => ({
      name,
      cells: columns.map((cells) => cells[row]!),
    })),
  };
};
