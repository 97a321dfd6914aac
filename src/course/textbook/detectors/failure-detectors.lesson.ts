import {
  allArrive,
  arrives,
  at,
  crashes,
  fires,
  type Lesson,
  type LessonStep,
  type Move,
  together,
} from "../../../tools/lesson-engine/index.ts";
import { eventuallyPerfectDetectorScenario } from "./eventually-perfect-detector.scenario.ts";
import { accuracy, completeness, watchingPicture } from "./failure-detectors.picture.ts";
import { failureDetectorsPlayground } from "./failure-detectors.playground.ts";
import { perfectDetectorScenario } from "./perfect-detector.scenario.ts";

const ping = (ms: number): Move => at(ms, arrives("p0", "p1", "request"));
const pong = (ms: number): Move => at(ms, arrives("p1", "p0", "reply"));
const ownHeartbeat = arrives("p0", "p0");

/** A round begins. Both processes also watch themselves, and B watches A: those messages arrive at once. */
const round = (ms: number): readonly Move[] => [
  at(ms, fires("p0", "timeout"), fires("p1", "timeout")),
  together(ownHeartbeat, allArrive({ from: "p1", message: "request" })),
  together(ownHeartbeat, allArrive({ to: "p1", message: "reply" })),
];

const roundWithoutB = (ms: number): readonly Move[] => [at(ms, fires("p0", "timeout")), ownHeartbeat, ownHeartbeat];

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "A asks B for a sign of life",
    caption:
      "A's failure detector works in rounds. It sends a [ping], and its [timer starts] with a timeout of 30 ms. B answers with a heartbeat, the [pong]. This network is synchronous: a message takes at most 10 ms, so a live B always answers in time.",
    moves: [...round(30), ping(40), pong(50)],
    handler: "reply",
  },
  {
    part: "watch",
    title: "A crash sends no message",
    caption:
      "B [crashes], and nothing notifies A. In the next round there is only a [lost ping], and the timer has [5 ms left]. A still believes that B is alive.",
    moves: [at(55, crashes("p1")), ...roundWithoutB(60), ping(70), at(85)],
    handler: "timeout",
  },
  {
    part: "watch",
    title: "With bounded delays, silence proves a crash",
    caption:
      "The timer runs out without a pong, which would have come within 20 ms. So A [declares B crashed], for good. This is a perfect failure detector: it reports every crash (completeness), and never reports a live process (accuracy).",
    moves: roundWithoutB(90),
    handler: "timeout",
    verdict: "holds",
  },
];

const slowPong = [...round(30), ping(40)];

const mistake: readonly LessonStep[] = [
  {
    part: "break",
    title: "A real network has no known bound",
    caption:
      "This time B is alive and answers the [ping], but its [pong] is stuck in a queue. A's timer has [5 ms left].",
    moves: [...slowPong, at(55)],
    handler: "reply",
    question: {
      text: "The pong needs 15 ms more. What does A do?",
      options: [
        { text: "It waits for the pong", reply: "A can't see that a pong is on its way, and has only 5 ms left." },
        { text: "It declares B crashed", reply: "A sees the same silence as after the real crash.", isRight: true },
      ],
    },
  },
  {
    part: "why",
    title: "A slow process looks like a crashed one",
    caption:
      "A [declares B crashed], although B is alive. The [pong] comes 10 ms too late, and the report is final. A longer timeout only makes this rarer: without a known bound, a delay can exceed any timeout.",
    moves: [...round(60), pong(70)],
    handler: "timeout",
    verdict: "violated",
  },
];

const fix: readonly LessonStep[] = [
  {
    part: "fix",
    title: "A only suspects B, and keeps asking",
    caption:
      "The same delay, with another detector. At 60 ms A only [suspects B], and sends the next [ping]. Then the late [pong] of the first round arrives, and so does that of this round. Any pong counts as a sign of life, even a late one.",
    moves: [...slowPong, ...round(60), pong(70), ping(75), pong(82)],
    handler: "adapt",
    question: {
      text: "The pong proves A wrong. What should A do with its timeout of 30 ms?",
      options: [
        { text: "Raise it", reply: "That pong took 40 ms after the ping, and others may too.", isRight: true },
        { text: "Keep it", reply: "Then the same delay can fool A again and again." },
        { text: "Lower it", reply: "Then even more pongs would be late." },
      ],
    },
  },
  {
    part: "fix",
    title: "Each mistake raises the timeout",
    caption:
      "At the end of the round A [trusts B again], and adds 30 ms to its timeout. The next [pong] again comes 40 ms after its [ping], but now it is in time.",
    moves: [...round(90), ping(100), pong(130)],
    handler: "adapt",
  },
  {
    part: "fix",
    title: "A longer timeout still detects a real crash",
    caption:
      "If delays have some bound, even an unknown one, the timeout grows until mistakes stop: the detector is eventually perfect. When B really [crashes], A still [suspects B]. The price is a longer wait: 60 ms after the [lost ping].",
    moves: [at(140, crashes("p1")), ...roundWithoutB(150), ping(160), ...roundWithoutB(210)],
    handler: "adapt",
    verdict: "holds",
  },
];

const file = "src/course/textbook/detectors/exclude-on-timeout.ts";

export const failureDetectorsLesson: Omit<Lesson, "number"> = {
  id: "failure-detectors",
  title: "Failure detectors",
  problem:
    "A process that crashes just falls silent. How can another process tell that it has crashed, and is not only slow?",
  rule: "A timeout proves a crash only if no message is lost and delays have a known bound. Otherwise it is a suspicion: if a reply still comes, take it back at the end of that round, and raise the timeout.",
  keywords: ["heartbeat", "timeout", "perfect", "eventually perfect", "false suspicion", "completeness", "accuracy"],
  terms: [
    "Failure detector",
    "Timeout",
    "Heartbeat",
    "Synchronous",
    "Perfect failure detector",
    "Completeness",
    "Suspect",
    "Eventually perfect",
    "Accuracy",
  ],
  scenario: perfectDetectorScenario,
  parameters: { n: 2, f: 1, timeoutMs: 30 },
  property: accuracy,
  picture: watchingPicture,
  handlers: {
    reply: { file, anchor: "deliver(s, io, from, heartbeat) {", handles: ({ kind }) => kind === "deliver" },
    timeout: { file, anchor: "timeout(s, io) {", handles: ({ kind }) => kind === "timer" },
    adapt: {
      file: "src/course/textbook/detectors/increasing-timeout.ts",
      anchor: "timeout(s, io) {",
      handles: ({ kind }) => kind === "timer",
    },
  },
  runs: [
    { steps: watch },
    {
      action: "Break it: delay a message",
      condition: "no known bound on delays",
      model: { timing: "unknown-bound" },
      steps: mistake,
    },
    {
      action: "Fix it: learn from mistakes",
      scenario: eventuallyPerfectDetectorScenario,
      parameters: { n: 2, stepMs: 30 },
      property: completeness,
      steps: fix,
    },
  ],
  playground: failureDetectorsPlayground,
};
