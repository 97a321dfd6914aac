import type { EventLabel, MessageLabel, Picture } from "../../../lesson/index.ts";
import type { NodeId, TraceEvent } from "../../../model/index.ts";
import type { Cell, LinesView, ListsView, QuorumsView, Snapshot, StateView } from "../../../simulate/index.ts";
import type { ClientMessage, Order, ReplicaMessage } from "../messages.ts";
import { batchCell, replicaOf, slotView } from "./pbft.views.ts";

/** Any message of the scenario. */
export type PbftMessage = ReplicaMessage<unknown> | ClientMessage<unknown, unknown>;

const messageLabel = (send: TraceEvent, before: readonly TraceEvent[]): MessageLabel | null => {
  const m = send.data as PbftMessage;
  const about = ({ sequence, digest }: Pick<Order, "sequence" | "digest">): MessageLabel => {
    const { text, tone } = batchCell(digest, [...before, send]);
    return { text: `${m.kind} #${sequence} ${text}`, tone };
  };
  if (m.kind === "pre-prepare" || m.kind === "prepare") return about(m.order.body);
  if (m.kind === "commit") return about(m);
  if (m.kind === "request") return { text: "request", tone: "blue" };
  if (m.kind === "reply") return { text: "reply", tone: "good" };
  return m.kind === "view-change" || m.kind === "new-view" ? { text: m.kind, tone: "purple" } : null;
};

const eventLabel = (event: TraceEvent, before: readonly TraceEvent[]): EventLabel | null => {
  const { kind, name, node, data } = event;
  if (kind === "call")
    return { text: `sends “${(data as readonly [{ readonly value: string }])[0].value}”`, tone: "blue" };
  if (kind === "answer") return { text: "gets the result", tone: "good" };
  if (kind === "timer" && name === "suspect") return { text: "times out", tone: "purple" };
  if (kind === "note" && name === "executes") return { text: "executes", tone: "good" };
  const isOwnCommit = (one: TraceEvent): boolean =>
    one.kind === "send" && one.node === node && (one.data as PbftMessage).kind === "commit";
  if (!isOwnCommit(event) || before.some(isOwnCommit)) return null;
  return { text: "prepared", tone: batchCell((data as { readonly digest: string }).digest, before).tone };
};

/** The replicas that have signed each proposal for the first sequence number of view 0. */
const signersView = ({ events }: Snapshot, members: readonly string[], quorum: number): QuorumsView => {
  const votes = events.flatMap(({ kind, data }) => {
    const m = data as PbftMessage;
    return kind === "send" && (m.kind === "pre-prepare" || m.kind === "prepare") && m.order.body.view === 0
      ? m.order
      : [];
  });
  const sets = [...new Set(votes.map(({ body }) => body.digest))].map((digest) => {
    const { text, tone } = batchCell(digest, events);
    return {
      name: text,
      tone,
      members: [...new Set(votes.flatMap(({ body, signer }) => (body.digest === digest ? signer : [])))],
    };
  });
  return { kind: "quorums", title: `Who voted (a quorum is ${quorum} of ${members.length})`, members, sets };
};

const executedBy = (node: NodeId, snapshot: Snapshot): readonly Cell[] =>
  [...replicaOf(node, snapshot)!.slots.values()]
    .toSorted((one, other) => one.sequence - other.sequence)
    .flatMap(({ sequence, executedAs }) => {
      if (executedAs === null) return [];
      const { text, tone } = batchCell(executedAs, snapshot.events);
      return { text: `#${sequence} ${text}`, tone };
    });

const overlapView = (n: number, quorum: number): LinesView => {
  const shared = 2 * quorum - n;
  const lines: readonly Cell[] = [
    { text: `${quorum} + ${quorum} − ${n} = ${shared} of the ${n} replicas,` },
    shared > 1
      ? { text: "and only 1 can be a traitor", tone: "good" }
      : { text: "which can be the traitor", tone: "bad" },
  ];
  return { kind: "lines", title: "Two quorums share at least", lines };
};

/** A quorum is all replicas but one. After a view change, the table of the first view would be empty. */
const viewsOf = (snapshot: Snapshot, correct: readonly NodeId[]): readonly StateView[] => {
  const { names } = snapshot;
  const table = slotView(snapshot, correct, 1);
  if (correct.includes(0)) return [table];
  const signers = signersView(snapshot, names, correct.length);
  const { view, slots } = replicaOf(1, snapshot)!;
  const overlap = slots.get(1)?.isPrepared ? [overlapView(names.length, correct.length)] : [];
  if (view === 0) return [table, signers, ...overlap];
  const rows = correct.map((node) => ({ name: names[node]!, items: executedBy(node, snapshot) }));
  const executed: ListsView = { kind: "lists", title: "Executed, in order", rows };
  return rows.some(({ items }) => items.length > 0) ? [executed] : [executed, signers];
};

/** The run that a picture is for. */
interface Cast {
  readonly n: number;
  readonly faulty: NodeId;
  /** Further messages that are left out, and their name in the legend. */
  readonly omitted?: { readonly text: string; fits(message: PbftMessage, from: NodeId): boolean };
}

/** Draws one request. Replica 0 is the first primary, so if it is the faulty one, it lies. */
export const pbftPicture = ({ n, faulty, omitted }: Cast): Picture => {
  const replicas = Array.from({ length: n }, (_, node) => node);
  const names = replicas.map((node) => `R${node}`);
  const liar = faulty === 0 ? faulty : undefined;
  const role = (lane: number, snapshot: Snapshot): Cell | null => {
    const view = lane < n ? replicaOf(lane, snapshot)?.view : undefined;
    if (view === undefined) return null;
    if (lane === liar) return { text: "traitor", tone: "bad" };
    const [first] = executedBy(lane, snapshot);
    if (liar !== undefined && view === 0 && first !== undefined) return { ...first, text: `did ${first.text}` };
    return view % n === lane ? { text: "primary", tone: "purple" } : { text: "backup" };
  };
  return {
    lanes: [...names, "client"],
    legend: `“#1 pay” means that request number 1 is “pay”. Not drawn: greetings, progress reports, what other replicas send to R${faulty}${omitted === undefined ? "" : `, ${omitted.text}`}.`,
    message: (send, before) =>
      (send.peer === faulty && send.node !== n) || omitted?.fits(send.data as PbftMessage, send.node!)
        ? null
        : messageLabel(send, before),
    event: (event, before) => (event.node === liar ? null : eventLabel(event, before)),
    role,
    views: (snapshot) =>
      viewsOf(
        { ...snapshot, names },
        replicas.filter((node) => node !== faulty),
      ),
  };
};
