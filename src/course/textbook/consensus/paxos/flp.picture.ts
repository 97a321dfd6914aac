import type { TraceEvent } from "../../../../model/index.ts";
import { type EventLabel, type MessageLabel, type Picture, withSketch } from "../../../../tools/lesson-engine/index.ts";
import type { Cell, Snapshot } from "../../../../tools/simulator/index.ts";
import { ballotsOf, chosenValues, type PaxosMessage, paxosMessage, paxosPicture } from "./paxos.picture.ts";
import { paxosRole } from "./ring.playground.ts";
import { acceptorIds } from "./separate-roles.setup.ts";
import { treeSketch } from "./state-tree.picture.ts";

/** All acceptors get the same messages at the same time, so the picture draws only the messages of this one. */
const acceptor = 2;
const proposerLane = (node: number): number => (node === 0 ? 0 : 2);

const processes = [0, acceptor, 4];

/** The label of a message. The two requests of the duel about which the proof argues also get their names. */
const nameOf = (event: TraceEvent): string => {
  const { text } = paxosMessage(event);
  const m = event.data as PaxosMessage;
  if (m.kind === "accept" && m.vote.ballot === 3 && m.vote.value === "cat") return `m: ${text}`;
  return m.kind === "prepare" && m.ballot === 4 ? `m′: ${text}` : text;
};

const messageLabel = (send: TraceEvent): MessageLabel | null => {
  const { node = 0, peer = 0 } = send;
  const label = paxosMessage(send);
  if (peer === acceptor) return { ...label, text: nameOf(send), from: proposerLane(node), to: 1 };
  return node === acceptor ? { ...label, from: 1, to: proposerLane(peer) } : null;
};

const eventLabel = (event: TraceEvent, before: readonly TraceEvent[]): EventLabel | null =>
  event.kind === "timer" && before.some(({ kind }) => kind === "send")
    ? { text: "times out", tone: "plain" }
    : paxosPicture.event!(event, before, []);

/** Draws Paxos with all acceptors on one lane. */
const lanesPicture: Picture = {
  lanes: ["proposer A", "3 acceptors", "proposer B"],
  processes,
  place: (lane) => ({ as: lane === "3 acceptors" ? "disk" : "server" }),
  legend:
    "Each arrow stands for three messages, one per acceptor. In the tree, a request of A leads to the left and one of B to the right. The present state has a green frame.",
  message: messageLabel,
  event: (event, before) => {
    const label = acceptorIds.includes(event.node!) ? null : eventLabel(event, before);
    return label && { ...label, lane: proposerLane(event.node!) };
  },
  role: (lane, snapshot) => (lane === 1 ? paxosRole(acceptor, snapshot) : null),
  views: () => [],
};

/** Adds the tree of states, with the path of an earlier run. */
export const flpPicture = (earlier: string): Picture =>
  withSketch({ ...lanesPicture, main: "state" }, (snapshot) => treeSketch(snapshot, { rootX: 170, earlier }));

const isEmptyPromise = (m: PaxosMessage, ballot: number): boolean =>
  m.kind === "promise" && m.ballot === ballot && m.accepted === null;

/** The proof lasts from the start of ballot 4 until B, the last process, receives a promise for that ballot. */
const isProving = (snapshot: Snapshot): boolean =>
  ballotsOf(snapshot).length > 3 &&
  !snapshot.events.some(
    (one) => one.kind === "deliver" && one.node === processes.at(-1) && isEmptyPromise(one.data as PaxosMessage, 4),
  );

export const duelPicture: Picture = withSketch({ ...lanesPicture, main: "state" }, (snapshot) =>
  treeSketch(snapshot, { rootX: 225, proof: { path: "ABAAB", isShown: isProving, nameOf } }),
);

/** Draws a run in which one proposer crashes at once, beside the start that looks the same to the other processes. */
export const crashPicture = (crashed: "A" | "B"): Picture => ({
  ...lanesPicture,
  legend: "Each arrow stands for three messages, one per acceptor.",
  views: (snapshot) => {
    const cat: Cell = { text: "cat", tone: "blue" };
    const dog: Cell = { text: "dog", tone: "amber" };
    const survivor = crashed === "B" ? cat : dog;
    const [chosen] = chosenValues(snapshot);
    const decision = [cat, dog].find(({ text }) => text === chosen) ?? { text: "–" };
    const rows = [
      { name: "this start", cells: [cat, dog, decision] },
      { name: "looks like", cells: [survivor, survivor, decision] },
    ];
    const title = `Without ${crashed}, two starts look the same`;
    return [{ kind: "table", title, columns: ["A wants", "B wants", "decision"], rows }];
  },
});
