import { network, stack } from "../../../model/index.ts";
import { type AnyProperty, type Parameters, properties } from "../../../tools/checkers/index.ts";
import {
  type Deed,
  type Goal,
  type Picture,
  type Playground,
  type PlaygroundRun,
  withSketch,
} from "../../../tools/lesson-engine/index.ts";
import type { AnyScenario, Snapshot } from "../../../tools/simulator/index.ts";
import { opinionOf } from "./detectors.views.ts";
import { longTailMs } from "./earlier-rounds.setup.ts";
import { excludeOnTimeout } from "./exclude-on-timeout.ts";
import { accuracy, completeness, watchingPicture } from "./failure-detectors.picture.ts";
import { increasingTimeout } from "./increasing-timeout.ts";
import { perfectDetectorScenario } from "./perfect-detector.scenario.ts";
import { strongAccuracy, strongCompleteness } from "./properties.ts";
import { isPing, roundTripsSketch, timeoutOf } from "./round-trips.picture.ts";
import { costsOf, numberOf, pongsIn, tradeOffView } from "./trade-off.picture.ts";
import { watching } from "./watching.setup.ts";

const a = 0;
const b = 1;
const boundMs = 20;
const unbounded = "have no bound";
const bounded = `never exceed ${boundMs} ms` as const;
const varying = "vary from ping to ping";
const tailed = "have a long tail";
const final = "declares B crashed";
const fixed = "suspects B";
const adaptive = "suspects B, and adapts";

/** How long successive pings wait in a queue. Every attempt meets the same delays, so timeouts can be compared. */
const queueMs = [0, 20, 10, 40, 4, 8, 30, 2, 60, 12, 6];

/** With a long tail, the ping takes the rest of each round trip. */
const tailPongMs = 4;

const bothWatch = strongCompleteness(completeness.id);

/** Only A's opinion is shown. Otherwise the page would say that a crashed B has yet to suspect itself. */
const aWatches: AnyProperty = {
  ...bothWatch,
  pending: (s, prospect) => bothWatch.pending!(s, { ...prospect, correct: [a] }),
};

const scenarioOf = (detector: string, timeoutMs: number): AnyScenario => ({
  ...perfectDetectorScenario,
  setup: (...settings) => ({
    ...perfectDetectorScenario.setup(...settings),
    ...(detector === final
      ? watching(2, stack(excludeOnTimeout({ timeoutMs }), { links: network() }))
      : watching(
          2,
          stack(increasingTimeout({ stepMs: timeoutMs, rules: detector === fixed ? { raised: (ms) => ms } : {} }), {
            links: network(),
          }),
        )),
    properties: properties(aWatches, strongAccuracy(accuracy.id)),
  }),
});

const hasPong = ({ state }: Snapshot): boolean => state<{ alive: readonly boolean[] }>(a, "").alive[b]!;

const picture: Picture = {
  ...withSketch(watchingPicture, (snapshot) => roundTripsSketch(snapshot, 100)),
  time: (ms) => `${ms} ms`,
  msPerRow: 16,
  legend:
    "A's lane is amber while its timer runs without a pong. The numbers are only for you: A counts any pong, even an old one. Not drawn: B watching A.",
  message: (send, before) => {
    if (isPing(send)) return { text: `ping ${numberOf(send, before)}`, tone: "blue" };
    const isReply = send.node === b && send.peer === a && send.data === "reply";
    return isReply ? { text: `pong ${numberOf(send, before)}`, tone: "teal" } : null;
  },
  role: (lane, snapshot) =>
    lane === a ? { text: `timer: ${timeoutOf(snapshot)} ms`, tone: hasPong(snapshot) ? "teal" : "amber" } : null,
};

const runOf = ({ detector, timeout, delay, bound }: Parameters): PlaygroundRun => ({
  scenario: scenarioOf(String(detector), Number(timeout)),
  parameters: { delayMsMax: boundMs },
  model: { timing: bound === bounded ? "synchronous" : "asynchronous" },
  picture: { ...picture, views: (snapshot) => (detector === final ? [] : [tradeOffView(snapshot)]) },
  properties: detector === final ? [accuracy, completeness] : [completeness],
  timers: [{ name: "timeout", text: "Time out now", at: ["A"] }],
  bans: [
    { verbs: ["crash"], at: ["A"], reason: "A is the one who watches, so it stays up." },
    { verbs: ["time out"], reason: "A's timer runs at the right speed. You control only the network, and B." },
  ],
  delayMs: (from, _to, { at }) => {
    const inRound = (all: readonly number[]): number => all.at(Math.round(at / Number(timeout) - 1) % all.length)!;
    if (bound === tailed) return from === a ? inRound(longTailMs) - tailPongMs : tailPongMs;
    return Number(delay) + (bound === varying && from === a ? inRound(queueMs) : 0);
  },
  msPerSecond: bound === varying || bound === tailed ? 45 : 14,
  face: (lane, snapshot) => (lane === a ? { text: "B is", detail: opinionOf(a, b, snapshot).text } : null),
  // The detector sends its first ping after one timeout.
  opening: [{ kind: "wait", until: "timer starts" }],
});

const reportsOf = ({ events }: Snapshot, report: string): number =>
  events.filter(({ kind, name, node }) => kind === "answer" && node === a && name === report).length;

const mistake = (says: string): readonly Deed[] => [
  { kind: "hold", message: "pong", says },
  { kind: "wait", until: "suspects" },
  { kind: "release", message: "pong", says: "The pong arrives after all, so A raises its timeout." },
  { kind: "wait", until: "trusts" },
];

const networkDecides = {
  verbs: ["deliver", "delay", "hold", "drop", "cut off"],
  reason: "In this goal, the network sets the delays.",
} as const;

const goals: readonly Goal[] = [
  {
    id: "false-report",
    title: "A false report",
    text: "Delays have no bound. Make A declare B crashed while B is alive.",
    hint: "Make the messages slower, or touch a pong and hold it back.",
    moral:
      "A saw a whole round of silence, exactly as after a crash. Without a bound on delays, you can do this to any timeout.",
    unlocks: ["delay", "timeout"],
    isPaused: true,
    coach: ({ isUp }) => (isUp(b) ? "" : "B has crashed for good, so a report would be right. Undo, or press Reset."),
    breaks: accuracy.id,
    solution: { deeds: [{ kind: "hold", message: "pong", says: "B answers, but its pong is stuck in a queue." }] },
  },
  {
    id: "best-timeout",
    title: "The best timeout",
    text: "Every message takes 20 ms. Choose the shortest timeout on the slider that never reports a live B. Then crash B, and wait for A's report.",
    hint: "The timer must outlast the ping and the pong together.",
    moral:
      "The timeout must exceed the longest round trip, here 40 ms. A shorter one loses accuracy, and a longer one only delays the report.",
    settings: { delay: 20, timeout: 95, bound: bounded },
    unlocks: ["timeout"],
    isPaused: true,
    coach: (snapshot, { timeout }) => {
      if (reportsOf(snapshot, "crash") === 0) return "";
      if (Number(timeout) < 45) return "This timeout can end before a live B's pong arrives. Try a longer one.";
      return Number(timeout) > 45 ? "The report is right, but a shorter timeout would be safe too." : "";
    },
    reached: (snapshot, { timeout }) => timeout === 45 && reportsOf(snapshot, "crash") > 0,
    solution: {
      settings: { timeout: 45 },
      deeds: [
        { kind: "wait", until: "timer restarts", says: "With 45 ms, the pong is just in time." },
        { kind: "crash", at: "B", says: "So a round without a pong proves a crash." },
      ],
    },
  },
  {
    id: "within-the-bound",
    title: "Within the bound",
    text: "A message takes at most 20 ms, and the timeout is 45 ms. Make A declare B crashed while B is alive.",
    hint: "Delay both the ping and the pong as far as the network allows.",
    moral:
      "A live B's pong always arrives within 40 ms. In a synchronous system with reliable links, this timeout is a perfect failure detector.",
    settings: { bound: bounded },
    unlocks: ["delay"],
    isPaused: true,
    breaks: accuracy.id,
    isImpossible: true,
    solution: {
      deeds: [
        { kind: "delay", message: "ping", says: "The ping takes the full 20 ms." },
        { kind: "delay", message: "pong", says: "So does the pong, and 5 ms are still left." },
        { kind: "wait", until: "timer restarts" },
        { kind: "delay", message: "ping", says: "Every round starts afresh, so delays don't add up." },
        { kind: "delay", message: "pong" },
        { kind: "wait", until: "timer restarts" },
      ],
    },
  },
  {
    id: "adapt",
    title: "Make it adapt",
    text: "Now A only suspects B, and adapts. Any pong counts, even an old one. Make the timeout grow from 25 ms to 75 ms.",
    hint: "The timeout grows when a suspicion proves false. Hold the pongs back for a whole round, then let them go. Do that twice.",
    moral:
      "Each mistake adds 25 ms, so the next mistake needs a longer silence. If delays have any bound, the mistakes end. The price is that a real crash is noticed later.",
    settings: { detector: adaptive, timeout: 25 },
    unlocks: ["delay"],
    isPaused: true,
    coach: (snapshot, { delay }) => {
      if (!snapshot.isUp(b))
        return "Suspecting a crashed B is no mistake, so A learns nothing from it. Undo the crash, or press Reset.";
      if (reportsOf(snapshot, "restore") !== 1) return "";
      return 2 * Number(delay) >= 50
        ? "With steady delays, an old pong arrives in every round. Hold all pongs back for a whole round."
        : "The timeout is 50 ms now. Fool A once more.";
    },
    reached: (snapshot) => timeoutOf(snapshot) >= 75,
    solution: { deeds: [...mistake("A pong is late."), ...mistake("Now a pong must be later than 50 ms.")] },
  },
  {
    id: "trade-off",
    title: "Quick or sure",
    text: "Delays now vary, and A only suspects B, with a fixed timeout. Find the shortest timeout that gets six pongs without a false alarm. Then crash B, and see how long A takes to notice.",
    hint: "Press Play, and watch the blocks. The timeout must lie to the right of the first six.",
    moral:
      "A shorter timeout notices a crash sooner, but raises false alarms. And this one is safe only for the delays so far: the ninth round trip takes 80 ms. Without a known bound, every timeout is a compromise.",
    settings: { detector: fixed, bound: varying, timeout: 25 },
    unlocks: ["timeout"],
    bans: [networkDecides],
    isPaused: true,
    coach: (snapshot, { timeout }) => {
      if (Number(timeout) < 65 && costsOf(snapshot).falseAlarms > 0) return "A false alarm. Try a longer timeout.";
      if (pongsIn(snapshot).length < 6) return snapshot.isUp(b) ? "" : "B crashed before its sixth pong. Undo that.";
      if (Number(timeout) > 65) return "A shorter timeout would get this far too, and notice a crash sooner.";
      return snapshot.isUp(b) ? "The first six pongs came in time. Now crash B." : "";
    },
    reached: (snapshot, { timeout }) =>
      timeout === 65 && pongsIn(snapshot).length >= 6 && costsOf(snapshot).noticedMs !== undefined,
    solution: {
      settings: { timeout: 65 },
      deeds: [
        { kind: "wait", until: (now) => pongsIn(now).length >= 6, says: "The slowest of six round trips takes 60 ms." },
        { kind: "crash", at: "B", says: "A notices the crash only after a whole round of silence." },
      ],
    },
  },
  {
    id: "cut-the-tail",
    title: "Cut the tail",
    text: "A has measured 30 round trips. Move the timeout to the shortest value at which at most 3 of them are late. Then crash B, and wait until A suspects it.",
    hint: "Count the blocks from the right. Only three may lie beyond the timeout.",
    moral:
      "A timeout chooses a point in the distribution. Moving it to the right gives fewer late pongs, but every real crash then goes unnoticed for longer.",
    recap: (snapshot) => `With a timeout of 45 ms, A noticed the crash after ${costsOf(snapshot).noticedMs} ms.`,
    settings: { detector: fixed, bound: tailed, timeout: 75 },
    unlocks: ["timeout"],
    bans: [networkDecides],
    opening: [{ kind: "wait", until: (now) => pongsIn(now).length >= longTailMs.length }],
    isPaused: true,
    coach: ({ isUp }, { timeout }) => {
      const late = longTailMs.filter((ms) => ms > Number(timeout)).length;
      if (timeout === 45) return isUp(b) ? "3 of the first 30 are late. Now crash B." : "Let the time run.";
      return `Late among the first 30: ${late}. Try a ${late > 3 ? "longer" : "shorter"} timeout.`;
    },
    reached: (snapshot, { timeout }) => timeout === 45 && costsOf(snapshot).noticedMs !== undefined,
    solution: {
      settings: { timeout: 45 },
      deeds: [{ kind: "crash", at: "B", says: "Three round trips take longer than 45 ms. Now B crashes." }],
    },
  },
];

export const failureDetectorsPlayground: Playground = {
  caption:
    "A pings B in every round. Set the timeout against the delays, hold messages back, or crash B. A short timeout makes mistakes, and a long one notices a crash late.",
  view: "diagram",
  isLive: true,
  settings: [
    { kind: "slider", name: "timeout", text: "Timeout", min: 15, max: 95, step: 10, initial: 45, unit: "ms" },
    {
      kind: "slider",
      name: "delay",
      text: "A message takes",
      min: 5,
      max: 50,
      step: 5,
      initial: 10,
      unit: "ms",
      isLive: true,
    },
    { kind: "choice", name: "bound", text: "Delays", options: [unbounded, bounded, varying, tailed] },
    { kind: "choice", name: "detector", text: "After a silent round, A", options: [final, fixed, adaptive] },
  ],
  run: runOf,
  goals,
};
