import {
  calls,
  type Deed,
  type Goal,
  type LessonProperty,
  type Playground,
} from "../../../tools/lesson-engine/index.ts";
import { hueOf, type Snapshot } from "../../../tools/simulator/index.ts";
import { capPicture, copyAt, isBobWaiting, scoresRead } from "./cap.picture.ts";

export const consistent: LessonProperty = {
  id: "LIN",
  name: "Consistency: the run is linearizable",
  violated: "Alice's write was done before Bob began to read, but he got an older score.",
  holds: "Bob got the latest score.",
};

export const available: LessonProperty = {
  id: "CAP1",
  name: "Availability: every request gets an answer",
  pending: "East is running, but Bob has no answer.",
  holds: "Every request got an answer.",
};

const waits = "keeps waiting (CP)";
const answers = "answers from its copy (AP)";

const writes: Deed = { kind: "request", at: "West", says: "Alice writes a new score at West." };
const reads = (says: string): Deed => ({ kind: "request", at: "East", says });
const cut: Deed = { kind: "cut off", at: "East" };

const waitsPastTimeout = (snapshot: Snapshot): boolean =>
  isBobWaiting(snapshot) &&
  snapshot.events.findLast(({ kind, name }) => kind === "timer" || name === "read")?.kind === "timer";

const coach = (snapshot: Snapshot): string =>
  copyAt(0, snapshot) === copyAt(1, snapshot)
    ? "The two copies are equal. Let Alice write."
    : "East's copy is out of date.";

const goals: readonly Goal[] = [
  {
    id: "give-up-c",
    title: "Give up C",
    text: "After a timeout, East answers from its copy. Let Alice write, and then make a read return an older score.",
    hint: "Touch East and cut it off. Let Alice write, let Bob read, and wait for the timeout.",
    moral: "Bob got an answer, so the store was available. But a single copy would have given him Alice's score.",
    settings: { choice: answers },
    breaks: "LIN",
    coach,
    solution: { deeds: [cut, writes, reads("East can't reach West, so it answers with its old copy.")] },
  },
  {
    id: "give-up-a",
    title: "Give up A",
    text: "East never answers without West. Keep Bob waiting until East's timeout has passed, although both replicas are running.",
    hint: "Cut East off, and let Bob read. Alice need not even write.",
    moral:
      "Bob will never get a wrong score, but he gets none until a reply comes from West. East must wait even if its copy is up to date, because it can't know that.",
    reached: waitsPastTimeout,
    solution: { deeds: [cut, reads("East's question can't reach West, and Bob waits.")] },
  },
  {
    id: "slow",
    title: "Only slow",
    text: "After a timeout, East answers from its copy. Make a read miss a finished write, without cutting a replica off.",
    hint: "Let Alice write and Bob read. Then touch East's question, and hold it back.",
    moral:
      "To East, a slow network looks exactly like a partition. In practice, a timeout decides when a store must choose between C and A.",
    settings: { choice: answers },
    bans: [
      { verbs: ["cut off", "time out"], reason: "In this goal, the link stays up, and the timer runs by itself." },
    ],
    breaks: "LIN",
    coach,
    solution: { deeds: [writes, reads("East's question is slow, and the timeout comes first."), { kind: "hold" }] },
  },
  {
    id: "all-three",
    title: "All three",
    text: "The partition never ends. Choose what East does, let Alice write, and then get Bob the new score.",
    hint: "Compare this run with one in which Alice does not write. What is different at East?",
    moral:
      "No message crosses the partition, so East sees the same whether Alice has written or not. If it answers, it gives the same answer in both runs, and one of them is wrong. This holds for every algorithm: it is the proof of the CAP theorem.",
    unlocks: ["choice"],
    opening: [cut],
    bans: [{ verbs: ["reconnect"], reason: "In this goal, the partition never ends." }],
    reached: (snapshot) => scoresRead(snapshot).some((score) => score > 0),
    isImpossible: true,
    solution: {
      deeds: [
        writes,
        reads("East can wait, or answer 0. It has no way to learn the new score."),
        { kind: "wait", until: "timeout" },
      ],
    },
  },
];

export const capPlayground: Playground = {
  caption:
    "Alice writes the score at West, and Bob reads it at East. Touch a replica to cut it off. Try the same requests on a store that waits, and on one that always answers.",
  view: "diagram",
  settings: [{ kind: "choice", name: "choice", text: "After a timeout, East", options: [waits, answers] }],
  run: ({ choice }) => ({
    parameters: { choice: choice === waits ? "wait" : "answer" },
    picture: capPicture,
    properties: [consistent, available],
    requests: [
      { text: "Alice writes", at: "West", move: (snapshot) => calls("west", "write", copyAt(0, snapshot) + 1) },
      { text: "Bob reads", at: "East", move: calls("east", "read") },
    ],
    timers: [{ name: "noReply", text: "Time out now" }],
    bans: [{ verbs: ["crash"], reason: "CAP is about replicas that are running, so only the network fails here." }],
    delayMs: () => 18,
    msPerSecond: 12,
    face: (lane, snapshot) => ({
      text: `${copyAt(lane, snapshot)}`,
      detail: "score",
      tone: hueOf(copyAt(lane, snapshot) + 1),
    }),
  }),
  goals,
};
