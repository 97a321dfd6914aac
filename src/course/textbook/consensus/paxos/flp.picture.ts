import type { TraceEvent } from "../../../../model/index.ts";
import type { EventLabel, MessageLabel, Picture } from "../../../../tools/lesson-engine/index.ts";
import { fits } from "../../../../tools/lesson-engine/moves.ts";
import type { Cell, ListsView, Snapshot, StateView, TableView } from "../../../../tools/simulator/index.ts";
import type { FromAcceptor, ToAcceptor } from "./acceptor.ts";
import { paxosMessage, paxosPicture, voteOf } from "./paxos.picture.ts";
import { acceptorIds, majority } from "./separate-roles.setup.ts";

/**
 * While no acceptor has accepted, either proposer can win with a higher ballot. The lesson delivers each request to all
 * acceptors at once, so it never shows a value that only a minority has accepted.
 */
const outcomes = (snapshot: Snapshot): ListsView => {
  const votes = acceptorIds.flatMap((node) => voteOf(node, snapshot) ?? []);
  const items = snapshot.events
    .filter(({ kind }) => kind === "call")
    .map(({ data, node }) => ({ text: (data as readonly [string])[0], tone: node === 0 ? "blue" : "amber" }) as const)
    .filter(({ text }) => votes.filter(({ value }) => value !== text).length < majority);
  const name = items.length > 1 ? "bivalent" : "settled";
  return { kind: "lists", title: "Can still be decided", rows: [{ name, items }] };
};

/** All acceptors get the same messages at the same time, so the picture draws only the messages of this one. */
const acceptor = 2;
const proposerLane = (node: number): number => (node === 0 ? 0 : 2);

const messageLabel = (send: TraceEvent): MessageLabel | null => {
  const { node = 0, peer = 0 } = send;
  if (peer === acceptor) return { ...paxosMessage(send), from: proposerLane(node), to: 1 };
  return node === acceptor ? { ...paxosMessage(send), from: 1, to: proposerLane(peer) } : null;
};

const messageOf = ({ data }: TraceEvent): ToAcceptor<string> | FromAcceptor<string> => Object(data);

const isSendOf = (kind: string, event: TraceEvent): boolean => event.kind === "send" && messageOf(event).kind === kind;

/** An accept request counts as held back unless its arrival is the next thing that happens. */
const isHeld = (send: TraceEvent, after: readonly TraceEvent[]): boolean => {
  const nextMs = after.find(({ kind, at }) => at > send.at && (kind === "deliver" || kind === "timer"))?.at;
  return !after.some(({ kind, cause, at }) => kind === "deliver" && cause === send.id && at === nextMs);
};

const eventLabel = (
  event: TraceEvent,
  before: readonly TraceEvent[],
  after: readonly TraceEvent[],
): EventLabel | null => {
  if (event.kind === "timer" && before.some((one) => isSendOf("prepare", one)))
    return { text: "times out", tone: "plain" };
  if (isSendOf("accept", event) && event.peer === acceptor && isHeld(event, after))
    return { text: "accept held back", tone: "purple" };
  return paxosPicture.event!(event, before, after);
};

/** Each ballot so far, and what became of its two requests. */
const ballots = ({ events }: Snapshot): StateView => {
  const sends = events.filter(({ kind, node, peer }) => kind === "send" && (node === acceptor || peer === acceptor));
  const messages = sends.map(messageOf);
  const rows = sends.flatMap((send) => {
    const prepare = messageOf(send);
    if (prepare.kind !== "prepare") return [];
    const { ballot } = prepare;
    const [proposer, tone] = send.node === 0 ? (["A", "blue"] as const) : (["B", "amber"] as const);
    const find = (kind: string | undefined) =>
      messages.find((m) => m.kind === kind && (m.kind === "accept" ? m.vote : m).ballot === ballot);
    const accept = (): Cell => {
      const refusal = find("refuse");
      if (refusal?.kind === "refuse") return { text: `refused: ${ballot} < ${refusal.promised}`, tone };
      if (find(undefined) !== undefined) return { text: "accepted", tone: "good" };
      return find("accept") === undefined ? { text: "–" } : { text: "held back", tone: "purple" };
    };
    return {
      name: `${proposer}: ${ballot}`,
      cells: [{ text: find("promise") ? "promised" : "on its way", tone }, accept()],
    };
  });
  return { kind: "table", title: "All ballots so far", columns: ["its prepare", "its accept"], rows };
};

/** Draws Paxos with all acceptors on one lane, its ballots, and the values that can still be decided. */
export const flpPicture: Picture = {
  lanes: ["proposer A", "3 acceptors", "proposer B"],
  processes: [0, acceptor, 4],
  legend:
    "Each arrow stands for three messages, one per acceptor. Its number is the ballot: A owns the odd ones, and B the even ones. “Bivalent” means that both values can still be decided.",
  message: messageLabel,
  event: (event, ...context) => {
    const label = acceptorIds.includes(event.node!) ? null : eventLabel(event, ...context);
    return label && { ...label, lane: proposerLane(event.node!) };
  },
  views: (snapshot) => [ballots(snapshot), outcomes(snapshot)],
};

/** Draws a run in which one proposer crashes at once, beside the start that looks the same to the other processes. */
export const crashPicture: Picture = {
  ...flpPicture,
  views: ({ isUp }) => {
    const [cat, dog]: readonly [Cell, Cell] = [
      { text: "cat", tone: "blue" },
      { text: "dog", tone: "amber" },
    ];
    const survivor = isUp(0) ? cat : dog;
    const rows = [
      { name: "this start", cells: [cat, dog, survivor] },
      { name: "looks like", cells: [survivor, survivor, survivor] },
    ];
    const title = `Without ${isUp(0) ? "B" : "A"}, two starts look the same`;
    return [{ kind: "table", title, columns: ["A wants", "B wants", "decision"], rows }];
  },
};

/** While ballot 4 is in its first phase, the captions refute a supposed algorithm. A table states the supposition. */
export const duelPicture: Picture = {
  ...flpPicture,
  views: (snapshot) => {
    const hasSent = (kind: string, ballot: number): boolean =>
      snapshot.events.some((event) => event.kind === "send" && fits({ kind, ballot }, event.data));
    const hasAsked = snapshot.events.some(({ data }) => fits({ vote: { ballot: 4 } }, data));
    if (!hasSent("prepare", 4) || hasAsked) return flpPicture.views!(snapshot);
    const rows: TableView["rows"] = [
      { name: "m, then m′", cells: [{ text: "cat", tone: "blue" }] },
      { name: "m′, then m", cells: [{ text: "dog", tone: "amber" }] },
      { name: "nothing yet", cells: [hasSent("refuse", 3) ? { text: "either is wrong", tone: "bad" } : { text: "?" }] },
    ];
    return [{ kind: "table", title: "Suppose that one process receives", columns: ["all must decide"], rows }];
  },
};
