import { network, stack } from "../../../../model/index.ts";
import type { Parameters } from "../../../../tools/checkers/index.ts";
import {
  calls,
  type Deed,
  type Goal,
  injects,
  type Picture,
  type Playground,
  type PlaygroundRun,
} from "../../../../tools/lesson-engine/index.ts";
import type { AnyScenario, Cell, Snapshot, StateView } from "../../../../tools/simulator/index.ts";
import type { ClockEstimate } from "./clock-estimate.ts";
import { numberText, wallClockAt } from "./clock-readings.setup.ts";
import { calculationViews, errorBound, travelPicture, withRoundTrip } from "./ntp.picture.ts";
import { ntpScenario } from "./ntp.scenario.ts";
import { exchangeOf } from "./ntp.views.ts";
import { type TimeMessage, timeServer } from "./time-server.ts";

const server = 0;
const client = 1;

/** The server always works for 10 ms, so that the timestamps are round numbers. */
const scenario: AnyScenario = {
  ...ntpScenario,
  setup: (...settings) => {
    const setup = ntpScenario.setup(...settings);
    const telling = { name: "server", stack: stack(timeServer({ workMs: 10 }), { links: network("time") }) };
    return { ...setup, processes: setup.processes.with(server, telling) };
  },
};

const offsetAt = ({ events }: Snapshot, atMs: number): number =>
  wallClockAt(events, server, atMs) - wallClockAt(events, client, atMs);

/** The latest estimate, with the true offset at its time. */
const resultOf = (snapshot: Snapshot): (ClockEstimate & { readonly truth: number }) | undefined => {
  const event = snapshot.events.findLast(({ name }) => name === "estimate");
  return event && { ...(event.data as [ClockEstimate])[0], truth: offsetAt(snapshot, event.at) };
};

const msText = (ms: number): string => `${numberText(ms)} ms`;

const resultView = (snapshot: Snapshot): StateView => {
  const result = resultOf(snapshot);
  const { offset = 0, delay = 0, truth = offsetAt(snapshot, snapshot.nowMs) } = result ?? {};
  const errorMs = Math.abs(offset - truth);
  const known = (cell: Cell): Cell => (result === undefined ? { text: "" } : cell);
  const cells = [
    { text: msText(truth) },
    known({ text: msText(offset), tone: "teal" }),
    known({ text: msText(errorMs), tone: errorMs > delay / 2 + 0.01 ? "bad" : errorMs < 0.05 ? "good" : "amber" }),
    known({ text: msText(delay / 2) }),
  ];
  return {
    kind: "table",
    title: "How far is the client's clock behind?",
    columns: ["truth", "estimate", "error", "delay / 2"],
    rows: [{ name: "", cells }],
  };
};

const picture: Picture = {
  ...withRoundTrip(travelPicture, "truth", 110),
  legend:
    "Each timestamp is read from the clock of its own lane, in milliseconds. The client only estimates its offset here.",
  event: (event, before) => {
    const label = travelPicture.event!(event, before, []);
    if (label === null) return null;
    // All four timestamps count from the same second, even if the exchange runs into the next one.
    const baseMs = Math.floor((event.data as TimeMessage).t1 / 1_000) * 1_000;
    return { ...label, text: `${label.text.slice(0, 2)} = ${numberText(event.wall! - baseMs)}` };
  },
  views: (snapshot) => [resultView(snapshot), ...calculationViews(snapshot)],
};

const runOf = ({ request, reply, offset, drift }: Parameters): PlaygroundRun => ({
  scenario,
  parameters: { offsetMs: 0 },
  picture,
  properties: [errorBound],
  requests: [{ text: "Ask for the time", at: "client", move: calls("client", "synchronise") }],
  bans: [{ verbs: ["crash", "duplicate"], reason: "This lesson is only about delays and clocks." }],
  delayMs: (from) => Number(from === 0 ? request : reply),
  msPerSecond: 40,
  face: (lane, snapshot) => {
    const result = resultOf(snapshot);
    return lane === 0 && result
      ? { text: numberText(result.offset, 0), detail: `± ${numberText(result.delay / 2, 0)}` }
      : null;
  },
  opening: [
    { kind: "move", move: injects({ kind: "clock-step", node: client, byMs: -Number(offset) }) },
    // The last move takes 0.2 ms, so the first request leaves at a round time.
    { kind: "wait", until: 1_099.8 + Number(offset) },
    { kind: "move", move: injects({ kind: "clock-drift", node: client, partsPerMillion: -10_000 * Number(drift) }) },
  ],
});

const asks = (says: string): readonly Deed[] => [
  { kind: "request", at: "client", says },
  { kind: "wait", until: "t4" },
];

/** Says how to start, and after each exchange why its result is not enough. */
const coaching =
  (whyNot: (result: NonNullable<ReturnType<typeof resultOf>>, errorText: string) => string) =>
  (snapshot: Snapshot): string => {
    const last = snapshot.events.findLast(({ kind, name }) => ["call", "drop"].includes(kind) || name === "estimate");
    if (last === undefined) return "Set the sliders, and then ask for the time.";
    if (last.kind === "call") return "";
    if (last.kind === "drop") return "A message was lost, so that exchange gives no estimate. Ask again.";
    const result = resultOf(snapshot)!;
    return `${whyNot(result, msText(Math.abs(result.offset - result.truth)))} Change a slider, and ask again.`;
  };

const travelTimes = (snapshot: Snapshot): string => {
  const [sent, received, answered, returned] = exchangeOf(snapshot.events).map(({ at }) => at);
  if (returned === undefined) return "";
  const request = msText(received! - sent!);
  const reply = msText(returned - answered!);
  return `Your request took ${request} and your reply ${reply}, so the estimate was ${msText(resultOf(snapshot)!.offset)}.`;
};

const withinBound = coaching(
  ({ delay }, error) => `The error is ${error}, and half of the delay is ${msText(delay / 2)}.`,
);

const goals: readonly Goal[] = [
  {
    id: "exact",
    title: "An exact estimate",
    text: "The request takes 70 ms, and this can't be changed. Make the client's estimate exact anyway.",
    hint: "The client assumes that the reply took half of the whole delay. When is that true?",
    moral: "Slowness alone causes no error. The error is half of the difference between the two travel times.",
    settings: { request: 70 },
    unlocks: ["reply", "offset"],
    bans: [{ verbs: ["deliver", "delay", "hold"], reason: "In this goal, only the sliders set the travel times." }],
    coach: coaching((_result, error) => `That estimate is off by ${error}.`),
    reached: (snapshot) => {
      const result = resultOf(snapshot);
      return result !== undefined && Math.abs(result.offset - result.truth) < 0.05;
    },
    solution: { settings: { reply: 70 }, deeds: asks("The reply takes 70 ms too.") },
  },
  {
    id: "wrong-way",
    title: "The wrong way",
    text: "The client's clock is 20 ms behind. Set the two travel times so that the client believes that it is ahead: get a negative estimate.",
    hint: "A slow request makes the estimate too large. What does a slow reply do?",
    moral:
      "The error is half of the difference between the two travel times. Here it exceeds the offset itself, so a correction would make the clock worse.",
    recap: travelTimes,
    settings: { offset: 20 },
    unlocks: ["request", "reply"],
    coach: coaching(({ offset }) => `That estimate is ${msText(offset)}, which is not negative.`),
    reached: (snapshot) => (resultOf(snapshot)?.offset ?? 0) <= -0.05,
    solution: { settings: { request: 10, reply: 90 }, deeds: asks("The request takes 10 ms, and the reply 90 ms.") },
  },
  {
    id: "beat-the-bound",
    title: "Beat the bound",
    text: "No clock drifts. Make the error of the estimate larger than half of the delay.",
    hint: "Make the two travel times as different as you can. How close does the error come to delay / 2?",
    moral:
      "The reply takes more than 0 ms and less than the whole delay. The client guesses the middle of that range, so it is never off by more than half.",
    unlocks: ["request", "reply", "offset"],
    coach: withinBound,
    breaks: "NTP1",
    isImpossible: true,
    solution: {
      settings: { request: 100, reply: 5 },
      deeds: [
        { kind: "request", at: "client", says: "The request is slow, and gets slower still." },
        { kind: "delay", message: "request" },
        {
          kind: "deliver",
          message: "reply",
          says: "The reply takes almost no time. The error comes close to the bound, but stays below it.",
        },
        { kind: "wait", until: "t4" },
      ],
    },
  },
  {
    id: "drift",
    title: "Now with drift",
    text: "Now the client's clock may run slow, far more than any real clock. Again, make the error larger than half of the delay.",
    hint: "A slow clock measures too short a delay. Make the reply alone take longer than that measured delay.",
    moral:
      "The client measured the delay with its own bad clock, so the bound was too small. Most real clocks drift by less than 0.005 %, which is harmless during one exchange.",
    unlocks: ["request", "reply", "offset", "drift"],
    coach: withinBound,
    breaks: "NTP1",
    solution: {
      settings: { request: 5, reply: 100, drift: 20 },
      deeds: asks("The reply takes 100 ms, but the slow clock measures a shorter delay for both messages."),
    },
  },
];

const travel = { kind: "slider", min: 5, max: 100, step: 5, initial: 30, unit: "ms", isLive: true } as const;

export const ntpPlayground: Playground = {
  caption:
    "Choose how long each message takes and how wrong the client's clock is. Then ask for the time, and compare the client's estimate with the truth.",
  view: "diagram",
  settings: [
    { ...travel, name: "request", text: "The request takes" },
    { ...travel, name: "reply", text: "The reply takes" },
    {
      kind: "slider",
      name: "offset",
      text: "Client is behind by",
      min: 0,
      max: 200,
      step: 10,
      initial: 60,
      unit: "ms",
    },
    { kind: "slider", name: "drift", text: "Client runs slow by", min: 0, max: 20, step: 5, initial: 0, unit: "%" },
  ],
  run: runOf,
  goals,
};
