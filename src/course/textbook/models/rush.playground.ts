/* The shop under load: a crowd asks at a steady rate, and spreads its questions over the servers. */

import { type Links, type Module, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import { calls, type Goal, type PlaygroundRun } from "../../../tools/lesson-engine/index.ts";
import type { Cell, Snapshot, StateView, Tone } from "../../../tools/simulator/index.ts";
import { completes } from "../completion.properties.ts";
import { queueOf, shopPicture } from "./shop.picture.ts";
import { budgetMs, shopScenario } from "./shop.setup.ts";
import { type ShopMessage, shopServer } from "./shop.ts";

export const aCrowd = "a crowd";
/** A rush lasts 0.4 seconds. */
const questionsAt = (load: number): number => (load * 2) / 5;

const crowd = (
  servers: number,
  load: number,
): Module<{
  provides: { requests: { rush: () => void }; indications: { served: () => void } };
  uses: { links: Links<ShopMessage> };
  state: { asked: number; answered: Set<number> };
  timers: { next: [] };
}> => ({
  name: "crowd",
  source: "round-robin load balancing",
  init: () => ({ asked: 0, answered: new Set() }),
  upon: {
    request: { rush: (_s, io) => io.timers.next.set(1) },
    timer: {
      next(s, io) {
        io.links.send(1 + (s.asked % servers), { kind: "ask", client: io.self, call: ++s.asked, price: 0 });
        if (s.asked < questionsAt(load)) io.timers.next.set(1_000 / load);
      },
    },
    links: {
      deliver(s, io, _from, { call }) {
        if (s.answered.add(call).size === questionsAt(load)) io.up.served();
      },
    },
  },
});

/** The time that each answer took, in the order of arrival. */
const waitsOf = ({ events }: Snapshot): readonly number[] => {
  const ofCrowd = (kind: string) => events.filter((one) => one.kind === kind && one.node === 0);
  const asked = ofCrowd("send");
  return ofCrowd("deliver").map(({ at, data }) => Math.round(at - asked[(data as ShopMessage).call - 1]!.at));
};

const toneOf = (ms: number): Tone => (ms > budgetMs ? "amber" : "good");

const waitsView = (snapshot: Snapshot): StateView => {
  const waits = waitsOf(snapshot);
  const rows = [
    { name: "first", ms: waits[0] ?? 0 },
    { name: "slowest", ms: Math.max(0, ...waits) },
  ].map(({ name, ms }) => ({ name, text: `${ms} ms`, share: ms / 300, tone: toneOf(ms) }) as const);
  return { kind: "bars", title: "Time until an answer", rows };
};

const queueCells = (node: number, snapshot: Snapshot): readonly Cell[] =>
  queueOf(node, snapshot).map(({ call }) => ({ text: `#${call}`, tone: "blue" }));

const queuesView = (snapshot: Snapshot): StateView => {
  const rows = snapshot.names.flatMap((name, node) => (node === 0 ? [] : { name, items: queueCells(node, snapshot) }));
  return { kind: "lists", title: "Questions in the queue", rows };
};

export const rushOf = (servers: number, load: number): PlaygroundRun => {
  const links = network<ShopMessage>("shop");
  const server = stack(shopServer(undefined, false), { links });
  const processes = [
    { name: "crowd", stack: stack(crowd(servers, load), { links }) },
    ...[1, 2].slice(0, servers).map((id) => ({ name: `server ${id}`, stack: server })),
  ];
  const setup = () => ({ processes, workload: () => [], properties: properties(completes("rush", "served")) });
  const whyNot = ({ events }: Snapshot) => (events.some(({ kind }) => kind === "call") ? "Press Reset first." : "");
  return {
    scenario: { ...shopScenario, setup },
    picture: {
      ...shopPicture,
      legend: "A server needs 60 ms for each question. The boxes are its queue.",
      event: () => null,
      views: (snapshot) => [queuesView(snapshot), waitsView(snapshot)],
    },
    delayMs: () => 10,
    msPerSecond: 50,
    face: (lane, snapshot) => (lane === 0 ? null : { text: `${queueOf(lane, snapshot).length}`, detail: "to do" }),
    strip: (lane, snapshot) => (lane === 0 ? undefined : queueCells(lane, snapshot)),
    clients: ["crowd"],
    requests: [{ text: "Start the sale", at: "crowd", move: calls("crowd", "rush"), whyNot }],
  };
};

const isServed = ({ events }: Snapshot): boolean => events.some(({ name }) => name === "served");

export const rushGoal: Goal = {
  id: "rush",
  title: "The rush",
  text: `A sale brings a crowd. Choose the servers and the load, and start the sale. Find the highest load at which every answer comes within ${budgetMs} ms.`,
  hint: "A server needs 60 ms for a question. How many can it answer in a second? And how many can two?",
  moral:
    "One server answers almost 17 questions per second, and two answer 33. Above that, the queue grows for as long as the rush lasts. A second server doubled the capacity: that is scalability.",
  settings: { customers: aCrowd },
  unlocks: ["servers", "load"],
  bans: [
    {
      verbs: ["deliver", "delay", "hold", "drop", "duplicate", "crash", "cut off"],
      reason: "In this goal, nothing fails.",
    },
  ],
  reached: (snapshot, { load }) => load === 30 && isServed(snapshot) && Math.max(...waitsOf(snapshot)) <= budgetMs,
  coach: (snapshot, { servers }) => {
    if (Math.max(...waitsOf(snapshot)) <= budgetMs)
      return isServed(snapshot) ? "The shop kept up. Can it take more?" : "";
    return `Questions come faster than they are answered. ${servers === 1 ? "Add a server." : "Lower the load."}`;
  },
  solution: {
    settings: { servers: 2, load: 30 },
    deeds: [{ kind: "request", says: "Each of two servers gets a question every 67 ms, and needs only 60 ms for it." }],
  },
};
