import {
  arrives,
  arrivesAgain,
  calls,
  cutsOff,
  fires,
  type Handler,
  heals,
  type Lesson,
  type LessonStep,
  type Picture,
  summary,
  together,
} from "../../lesson/index.ts";
import { hueOf } from "../../simulate/index.ts";
import type { Counts } from "./counters.ts";
import type { LastWrite } from "./last-writer-wins-register.ts";
import { counterScenario, lastWriterWinsScenario } from "./state-based.scenario.ts";
import type { Gossip } from "./state-based-replication.ts";

const pictureOf = <State>(legend: string, verb: string, stateText: (state: State) => string): Picture => ({
  legend,
  message: ({ data, node }) => ({ text: stateText((data as Gossip<State>).state), tone: hueOf(node! + 1) }),
  event: ({ kind, data, node, cause }, before) => {
    if (kind !== "call" && kind !== "answer") return null;
    const [amount] = data as [number];
    if (kind === "call") return { text: `${verb} ${amount}`, tone: hueOf(node! + 1) };
    const isMerge = before.some((one) => one.id === cause && one.kind === "deliver");
    return isMerge ? { text: `shows ${amount}`, tone: hueOf(node! + 1) } : null;
  },
});

const counterPicture = pictureOf<Counts>(
  "Each message is the sender's whole state: its count for p0, and its count for p1.",
  "adds",
  ([first = 0, second = 0]) => `counts ${first} | ${second}`,
);
const registerPicture = pictureOf<LastWrite<number>>(
  "Each message is the sender's whole state: a value with its logical timestamp.",
  "writes",
  ({ value, time }) => `value ${value}, time ${time}`,
);

const updates = [cutsOff("p0"), together(calls("p0", "update", 2), calls("p1", "update", 1))];
const gossips = (from: string, to: string) => [fires(from, "gossip"), arrives(from, to)];

const delivery = { id: "SEC2", name: "Every replica eventually sees every update" };

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "Each replica accepts updates alone",
    caption:
      "Two replicas count the likes of a photo, and a partition separates them. Neither waits for the other: p0 [adds 2] likes, and p1 [adds 1]. Each records its likes in a count that only it may raise.",
    moves: updates,
    handler: "update",
  },
  {
    part: "watch",
    title: "For a while, the replicas disagree",
    caption:
      "Each replica regularly sends its state to another, but now the message is cut off: [lost counts 2 | 0]. One reader sees 2 likes, and another sees 1. That is the price of answering without asking the other replica.",
    moves: [fires("p0", "gossip")],
    handler: "gossip",
    verdict: "pending",
    property: delivery,
    question: {
      text: "That message is gone. What must p0 do about it?",
      options: [
        { text: "Undo its likes", reply: "Its users were told that they count." },
        { text: "Nothing special", reply: "Its next message has its whole state again.", isRight: true },
      ],
    },
  },
  {
    part: "watch",
    title: "A merge takes the maximum of each count",
    caption:
      "The partition ends, and [counts 2 | 0] gets through. Counts only grow, so the larger one is the newer one. p1 keeps max(0, 2) for p0 and max(1, 0) for itself, and [shows 3].",
    moves: [heals(), ...gossips("p0", "p1")],
    handler: "merge",
  },
  {
    part: "watch",
    title: "Once updates stop, the replicas converge",
    caption:
      "p1 sends [counts 2 | 1], and p0 [shows 3] too. This is eventual consistency: if updates stop and messages get through, all replicas end up equal. It does not say how soon.",
    moves: gossips("p1", "p0"),
    handler: "merge",
    verdict: "holds",
    property: delivery,
  },
];

const handler = (anchor: string, kind: string): Handler => ({
  file: "src/textbook/convergence/state-based-replication.ts",
  anchor,
  handles: (event) => event.kind === kind,
});

/** The lesson `eventual-consistency`. */
export const eventualConsistencyLesson: Lesson = {
  id: "eventual-consistency",
  number: 23,
  title: "Eventual consistency",
  problem:
    "A replica that waits for the others cannot answer during a partition. If each one accepts updates alone, how do they become equal again without losing any?",
  rule: "Replicas answer alone, and exchange their states later. They converge if a merge gives the same result in any order and after any repetition. Converging is not enough: “last writer wins” drops a concurrent write, whereas a counter with one count per replica keeps both.",
  keywords: ["CRDT", "convergence", "last writer wins", "anti-entropy", "conflict resolution", "CAP", "availability"],
  scenario: counterScenario,
  parameters: { n: 2, counter: "grow-only" },
  property: { id: "CRDT1", name: "A replica counts each update that it has seen exactly once" },
  picture: counterPicture,
  handlers: {
    update: handler("update(s, io, update) {", "call"),
    gossip: handler("gossip(s, io) {", "timer"),
    merge: handler("deliver(s, io, from, { state, seen }) {", "deliver"),
  },
  runs: [
    { steps: watch },
    {
      action: "Break it: store only the total",
      condition: "last writer wins",
      scenario: lastWriterWinsScenario,
      parameters: { n: 2, claim: "no write is lost" },
      property: { id: "CRDT1", name: "No concurrent write is lost" },
      picture: registerPicture,
      steps: [
        {
          part: "break",
          title: "One value, and the last writer wins",
          caption:
            "Now each replica stores only the total. For the same likes, p0 [writes 2] and p1 [writes 1]. A merge keeps the value with the later timestamp; in a tie, that of the higher-numbered replica.",
          moves: updates,
          handler: "update",
          question: {
            text: "Three people liked the photo. What will both replicas show in the end?",
            options: [
              { text: "1", reply: "The timestamps are equal, so the write of p1 wins.", isRight: true },
              { text: "2", reply: "A merge compares timestamps and replicas, not values." },
              { text: "3", reply: "A merge keeps one of the two values. It cannot add them." },
            ],
          },
        },
        {
          part: "why",
          title: "The replicas agree, but two likes are gone",
          caption:
            "[value 1, time 1] wins the tie, so p0 drops its own write and [shows 1]. The replicas have converged. But the writes were concurrent: the write of p1 replaced one that p1 had never seen.",
          moves: [heals(), ...gossips("p1", "p0")],
          handler: "merge",
          verdict: "violated",
        },
      ],
    },
    {
      action: "Fix it: one count for each replica",
      steps: [
        {
          part: "fix",
          title: "Concurrent updates change different counts",
          caption:
            "With one count for each replica, no merge has to choose between two updates. This time [counts 0 | 1] comes first, and p0 [shows 3]: the order of merges does not matter.",
          moves: [summary("as before: p0 adds 2, p1 adds 1", ...updates, heals()), ...gossips("p1", "p0")],
          handler: "merge",
          question: {
            text: "The network delivers that message again. What does p0 show then?",
            options: [
              { text: "3", reply: "max(1, 1) is still 1.", isRight: true },
              { text: "4", reply: "A merge takes the maximum of two counts. It does not add them." },
            ],
          },
        },
        {
          part: "fix",
          title: "Neither order nor repetition matters",
          caption:
            "A second copy of [counts 0 | 1] changes nothing, and after [counts 2 | 1], p1 [shows 3] too. A data type that always merges to the same result is a CRDT: a conflict-free replicated data type.",
          moves: [arrivesAgain("p1", "p0"), ...gossips("p0", "p1")],
          handler: "merge",
          verdict: "holds",
        },
      ],
    },
  ],
};
