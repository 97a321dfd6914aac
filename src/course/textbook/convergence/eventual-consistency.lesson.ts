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
  summary,
  together,
} from "../../../tools/lesson-engine/index.ts";
import { counterPicture, registerPicture } from "./eventual-consistency.picture.ts";
import { eventualConsistencyPlayground } from "./eventual-consistency.playground.ts";
import { counterScenario, lastWriterWinsScenario } from "./state-based.scenario.ts";

const updates = [cutsOff("p0"), together(calls("p0", "update", 2), calls("p1", "update", 1))];
const gossips = (from: string, to: string) => [fires(from, "gossip"), arrives(from, to)];

const delivery = {
  id: "SEC2",
  name: "Every replica eventually sees every update",
  pending: "Each replica still lacks the other's likes.",
  holds: "Both replicas have seen all three likes.",
};

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "Each replica accepts updates alone",
    caption:
      "Replicas in Oslo and Lima count the likes of a photo, and a partition separates them. Neither waits for the other: Oslo [adds 2] likes, and Lima [adds 1]. Each records its likes in a count that only it may raise.",
    moves: updates,
    handler: "update",
  },
  {
    part: "watch",
    title: "For a while, the replicas disagree",
    caption:
      "Each replica regularly sends its state to another, but the partition stops it: [lost counts 2 | 0]. One reader sees 2 likes, and another sees 1. In the terms of the CAP theorem, this store keeps availability and gives up linearizability.",
    moves: [fires("p0", "gossip")],
    handler: "gossip",
    verdict: "pending",
    property: delivery,
    question: {
      text: "That message is gone. What must Oslo do about it?",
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
      "The partition ends, and [counts 2 | 0] gets through. Counts only grow, so the larger one is the newer one. Lima keeps max(0, 2) for Oslo and max(1, 0) for itself, and [shows 3].",
    moves: [heals(), ...gossips("p0", "p1")],
    handler: "merge",
  },
  {
    part: "watch",
    title: "Once updates stop, the replicas converge",
    caption:
      "Lima sends [counts 2 | 1], and Oslo [shows 3] too. This is eventual consistency: if updates stop and messages get through, all replicas end up equal. It does not say how soon.",
    moves: gossips("p1", "p0"),
    handler: "merge",
    verdict: "holds",
    property: delivery,
  },
];

const handler = (anchor: string, kind: string): Handler => ({
  file: "src/course/textbook/convergence/state-based-replication.ts",
  anchor,
  handles: (event) => event.kind === kind,
});

export const eventualConsistencyLesson: Omit<Lesson, "number"> = {
  id: "eventual-consistency",
  title: "Eventual consistency",
  problem:
    "By the CAP theorem, replicas that keep answering during a partition can disagree. If each one accepts updates alone, how do they become equal again without losing any?",
  rule: "Replicas answer alone, and exchange their states later. They converge if every update reaches them all, and a merge gives the same result in any order and after any repetition. Converging is not enough: “last writer wins” is a CRDT too, but drops a concurrent write, whereas a counter with one count per replica keeps both.",
  keywords: [
    "CRDT",
    "convergence",
    "last writer wins",
    "anti-entropy",
    "conflict resolution",
    "G-counter",
    "concurrent writes",
  ],
  terms: [
    "eventual consistency",
    "converge",
    "CRDT",
    "last writer wins",
    "CAP theorem",
    "idempotent",
    "merge",
    "strong eventual consistency",
  ],
  scenario: counterScenario,
  parameters: { n: 2, counter: "grow-only" },
  property: {
    id: "CRDT1",
    name: "A replica counts each update that it has seen exactly once",
    holds: "Both replicas show 3: no like was lost or counted twice.",
  },
  playground: eventualConsistencyPlayground,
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
      condition: "only the total",
      scenario: lastWriterWinsScenario,
      parameters: { n: 2, claim: "no write is lost" },
      property: {
        id: "CRDT1",
        name: "No concurrent write is lost",
        violated: "Three people liked the photo, but both replicas show 2.",
      },
      picture: registerPicture,
      steps: [
        {
          part: "break",
          title: "With a single value, the last writer wins",
          caption:
            "Now each replica stores only the total. For the same likes, Oslo [writes total 1] and then [writes total 2], while Lima writes 1. A merge keeps the value with the higher timestamp, and drops the other.",
          moves: [cutsOff("p0"), calls("p0", "update", 1), calls("p1", "update", 1), calls("p0", "update", 2)],
          handler: "update",
          question: {
            text: "Three people liked the photo. What will both replicas show in the end?",
            options: [
              { text: "1", reply: "The write of Lima has the lower timestamp." },
              { text: "2", reply: "The last write of Oslo has the higher timestamp.", isRight: true },
              { text: "3", reply: "A merge keeps one of the two values. It cannot add them." },
            ],
          },
        },
        {
          part: "why",
          title: "The replicas agree, but a like is gone",
          caption:
            "The write [total 2, timestamp 2] wins, so Lima drops its own write and [shows 2]. The replicas have converged. But the writes were concurrent: Oslo's total replaces one that Oslo had never seen.",
          moves: [heals(), ...gossips("p0", "p1")],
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
            "With one count for each replica, no merge has to choose between two updates. This time [counts 0 | 1] comes first, and Oslo [shows 3]: the order of merges does not matter.",
          moves: [summary("as before: Oslo adds 2, Lima adds 1", ...updates, heals()), ...gossips("p1", "p0")],
          handler: "merge",
          question: {
            text: "The network delivers that message again. What does Oslo show then?",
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
            "A second copy of [counts 0 | 1] brings [nothing new]: the merge is idempotent. It is also commutative and associative: order and grouping don't matter. A data type with such a merge is a conflict-free replicated data type (CRDT). Its guarantee is called strong eventual consistency.",
          moves: [arrivesAgain("p1", "p0"), ...gossips("p0", "p1")],
          handler: "merge",
          verdict: "holds",
        },
      ],
    },
  ],
};
