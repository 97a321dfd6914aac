import { network, stack } from "../../../model/index.ts";
import { type AnyProperty, type Parameters, properties } from "../../../tools/checkers/index.ts";
import type { Deed, Goal, Picture, Playground, PlaygroundRun } from "../../../tools/lesson-engine/index.ts";
import type { AnyScenario, Snapshot, StateView } from "../../../tools/simulator/index.ts";
import { opinionOf } from "./detectors.views.ts";
import { excludeOnTimeout } from "./exclude-on-timeout.ts";
import { accuracy, beliefView, completeness, isPong, watchingPicture } from "./failure-detectors.picture.ts";
import { increasingTimeout } from "./increasing-timeout.ts";
import { perfectDetectorScenario } from "./perfect-detector.scenario.ts";
import { strongAccuracy, strongCompleteness } from "./properties.ts";
import { costsOf, isPing, numberOf, pongsIn, tradeOffViews } from "./trade-off.picture.ts";
import { watching } from "./watching.setup.ts";

const [a, b] = [0, 1];
const boundMs = 20;
const [unbounded, bounded, varying] = [
  "have no bound",
  `never exceed ${boundMs} ms`,
  "vary from ping to ping",
] as const;
const [final, fixed, adaptive] = ["declares B crashed", "suspects B", "suspects B, and adapts"] as const;

/** How long successive pings wait in a queue. Every attempt meets the same delays, so timeouts can be compared. */
const queueMs = [0, 20, 10, 40, 4, 8, 30, 2, 60, 12, 6];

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

/** The length and the rest of A's current round. */
const roundOf = ({ timers, nowMs }: Snapshot): readonly [number, number] => {
  const { setAtMs = nowMs, dueAtMs = nowMs } = timers.find(({ node }) => node === a) ?? {};
  return [Math.round(dueAtMs - setAtMs), Math.max(0, Math.round(dueAtMs - nowMs))];
};

const hasPong = ({ state }: Snapshot): boolean => state<{ alive: readonly boolean[] }>(a, "").alive[b]!;

const timerView = (snapshot: Snapshot): StateView => {
  const [lengthMs, leftMs] = roundOf(snapshot);
  const pong = hasPong(snapshot) ? snapshot.events.findLast(isPong) : undefined;
  const [name, tone] = pong
    ? ([`has pong ${numberOf(pong, snapshot.events)}`, "teal"] as const)
    : (["no pong yet", "amber"] as const);
  const text = `${leftMs} of ${lengthMs} ms left`;
  return { kind: "bars", title: "A's timer", rows: [{ name, text, tone, share: leftMs / (lengthMs || 1) }] };
};

const picture: Picture = {
  ...watchingPicture,
  msPerRow: 16,
  legend:
    "A's lane is amber while its timer runs without a pong. The numbers are only for you: A counts any pong, even an old one. Not drawn: B watching A.",
  message: (send, before) => {
    if (isPing(send)) return { text: `ping ${numberOf(send, before)}`, tone: "blue" };
    const isReply = send.node === b && send.peer === a && send.data === "reply";
    return isReply ? { text: `pong ${numberOf(send, before)}`, tone: "teal" } : null;
  },
  role: (lane, snapshot) =>
    lane === a ? { text: `timer: ${roundOf(snapshot)[0]} ms`, tone: hasPong(snapshot) ? "teal" : "amber" } : null,
};

const runOf = ({ detector, timeout, delay, bound }: Parameters): PlaygroundRun => ({
  scenario: scenarioOf(String(detector), Number(timeout)),
  parameters: { delayMsMax: boundMs },
  model: { timing: bound === bounded ? "synchronous" : "asynchronous" },
  picture: {
    ...picture,
    views: (snapshot) =>
      bound === varying
        ? [...tradeOffViews(snapshot, roundOf(snapshot)[0]), beliefView(snapshot)]
        : [beliefView(snapshot), timerView(snapshot)],
  },
  properties: detector === final ? [accuracy, completeness] : [completeness],
  timers: [{ name: "timeout", text: "Time out now", at: ["A"] }],
  bans: [
    { verbs: ["crash"], at: ["A"], reason: "A is the one who watches, so it stays up." },
    { verbs: ["time out"], reason: "A's timer runs at the right speed. You control only the network, and B." },
  ],
  delayMs: (from, _to, { at }) =>
    Number(delay) +
    (bound === varying && from === a ? queueMs.at(Math.round(at / Number(timeout) - 1) % queueMs.length)! : 0),
  msPerSecond: bound === varying ? 45 : 14,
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
      if (Number(timeout) < 45) return "This timeout can end before a live B's pong arrives.";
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
      if (!snapshot.isUp(b)) return "Suspecting a crashed B is no mistake, so A learns nothing from it.";
      if (reportsOf(snapshot, "restore") !== 1) return "";
      return 2 * Number(delay) >= 50
        ? "With steady delays, an old pong arrives in every round. Hold all pongs back for a whole round."
        : "The timeout is 50 ms now. Fool A once more.";
    },
    reached: (snapshot) => roundOf(snapshot)[0] >= 75,
    solution: { deeds: [...mistake("A pong is late."), ...mistake("Now a pong must be later than 50 ms.")] },
  },
  {
    id: "trade-off",
    title: "Quick or sure",
    text: "Delays now vary, and the timeout is fixed. Find the shortest timeout that gets six pongs without a false alarm. Then crash B, and see how long A takes to notice.",
    hint: "Press Play, and watch the graph. The timeout must lie above the highest of the first six round trips.",
    moral:
      "A shorter timeout notices a crash sooner, but raises false alarms. And this one is safe only for the delays so far: the ninth round trip takes 80 ms. Without a known bound, every timeout is a compromise.",
    settings: { detector: fixed, bound: varying, timeout: 25 },
    unlocks: ["timeout"],
    bans: [
      { verbs: ["deliver", "delay", "hold", "drop", "cut off"], reason: "In this goal, the network sets the delays." },
    ],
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
    { kind: "choice", name: "bound", text: "Delays", options: [unbounded, bounded, varying] },
    { kind: "choice", name: "detector", text: "After a silent round, A", options: [final, fixed, adaptive] },
  ],
  run: runOf,
  goals,
};
