import type { SystemModel, TraceEvent } from "../../../../model/index.ts";
import { type EventLabel, isReplay, type Picture } from "../../../../tools/lesson-engine/index.ts";
import type { Cell, Snapshot, StateView, TableView } from "../../../../tools/simulator/index.ts";
import type { NumberSet } from "../number-set.ts";
import type { Numbered } from "../perfect-link.ts";

const lanes = ["Ann", "bank"];

/** The usual three choices for each part of a model, from the strongest assumption to the weakest. */
const choices: readonly (readonly [keyof SystemModel, readonly string[]])[] = [
  ["network", ["reliable", "fair-loss", "arbitrary"]],
  ["nodes", ["crash-stop", "crash-recovery", "byzantine"]],
  ["timing", ["synchronous", "eventually-synchronous", "asynchronous"]],
];

const usualNames: { readonly [choice: string]: string } = {
  byzantine: "Byzantine",
  "eventually-synchronous": "partially sync.",
};

const meanings: { readonly [choice: string]: string } = {
  reliable: "loses nothing",
  "fair-loss": "may lose",
  arbitrary: "may forge",
  "crash-stop": "stay down",
  "crash-recovery": "may restart",
  byzantine: "may lie",
  synchronous: "known bound",
  "eventually-synchronous": "bound, later",
  asynchronous: "no bound",
};

/** The usual choices for each part of a system model, with those of `model` marked. */
const modelView = (model: SystemModel): TableView => ({
  kind: "table",
  title: "The model of this run (✔)",
  columns: ["least goes wrong", "", "most goes wrong"],
  rows: choices.map(([part, all]) => ({
    name: part,
    cells: all.map((choice): Cell => {
      const text = usualNames[choice] ?? choice;
      const detail = meanings[choice]!;
      return choice === model[part] ? { text: `✔ ${text}`, tone: "teal", detail } : { text, detail };
    }),
  })),
});

const contentOf = ({ data }: TraceEvent): string => (data as [number, string])[1];

const applications = ({ events }: Snapshot): StateView => {
  const itemsOf = (kind: TraceEvent["kind"]): readonly Cell[] =>
    events
      .filter((one, at) => one.kind === kind && !(kind === "answer" && isReplay(events.slice(0, at))))
      .map(contentOf)
      .map(
        (text, at, all) =>
          ({ text, tone: all.indexOf(text) < at ? "bad" : kind === "call" ? "blue" : "purple" }) as const,
      )
      .slice(-4);
  return {
    kind: "lists",
    title: "What the applications see",
    rows: [
      { name: "Ann sent", items: itemsOf("call") },
      { name: "delivered as new", items: itemsOf("answer") },
    ],
  };
};

/** The sequence numbers by which the bank recognizes a duplicate. A logged link keeps them on disk. */
const remembered = ({ state, entries, isUp }: Snapshot): StateView => {
  const { delivered } = state<{ readonly delivered: readonly NumberSet[] | ReadonlySet<string> }>(1, "");
  const count = "size" in delivered ? delivered.size : delivered[0]!.next;
  const numbers = (length: number) => Array.from({ length }, (_, at): Cell => ({ text: `#${at}`, tone: "blue" }));
  return {
    kind: "lists",
    title: "The numbers that the bank knows",
    rows: [
      { name: "in memory", items: numbers(isUp(1) ? count : 0) },
      { name: "on disk", items: numbers(entries(1, "", "delivered").length) },
    ],
  };
};

const eventLabel = (
  event: TraceEvent,
  before: readonly TraceEvent[],
  after: readonly TraceEvent[],
): EventLabel | null => {
  if (event.kind === "call") return { text: "sends", tone: "blue" };
  if (event.kind === "timer") return { text: "resends", tone: "amber" };
  // Look for the delivery by time, not by cause. A logged link delivers only after its write, so the arrival is not the
  // direct cause.
  if (event.kind === "deliver" && !after.some(({ kind, at }) => kind === "answer" && at < event.at + 1))
    return { text: "drops the copy", tone: "good" };
  if (event.kind !== "answer") return null;
  if (isReplay(before)) return { text: "replays its log", tone: "teal" };
  return { text: "delivers", tone: "purple" };
};

/** Draws one payment on a link. `filters` says that the link drops duplicates by number. */
export const linkPicture = (filters: boolean): Picture => ({
  lanes,
  legend: "“delivers”: the link hands a message to the bank's application.",
  message: ({ data }) => {
    if (typeof data === "string") return { text: data, tone: "blue" };
    const { sequence, message } = data as Numbered<string>;
    return { text: filters ? `#${sequence} ${message}` : message, tone: "blue" };
  },
  event: eventLabel,
  views: (snapshot) => [applications(snapshot), ...(filters ? [remembered(snapshot)] : [])],
});

/** Like `linkPicture`, with the bank's disk on a lane of its own. */
export const diskPicture: Picture = {
  ...linkPicture(true),
  lanes: [...lanes, "bank's disk"],
  event: (event, before, after) => {
    const label = eventLabel(event, before, after);
    if (event.kind !== "answer") return label;
    const { sequence } = before.findLast(({ kind }) => kind === "send")!.data as Numbered<string>;
    // The logged link delivers only what it has just appended to its log, or read from it.
    const text = `${isReplay(before) ? "reads" : "writes"} #${sequence}`;
    return { ...label!, beside: [{ text, tone: "blue", lane: lanes.length }] };
  },
};

/** Draws single pings of a roll call on a bare link, beside the model of the run. */
export const pingPicture = (model: SystemModel): Picture => ({
  lanes: ["Ann", "Cat"],
  legend: "A ping asks “are you there?”.",
  message: ({ data }) => ({ text: String(data), tone: "blue" }),
  event: ({ kind }) => {
    if (kind === "call") return { text: "sends", tone: "blue" };
    return kind === "answer" ? { text: "receives", tone: "purple" } : null;
  },
  views: () => [modelView(model)],
});

export const calmLabel: EventLabel = { text: "network calms down", tone: "teal", lane: 0 };

const boundMs = 10;

const sinceSendMs = (events: readonly TraceEvent[], nowMs: number): number =>
  nowMs - (events.findLast(({ kind }) => kind === "send")?.at ?? Number.NEGATIVE_INFINITY);

/** Draws delays to scale, beside the bound of the synchronous model. `calmMs` is when the bound starts to hold. */
export const timingPicture = (model: SystemModel, calmMs?: number): Picture => ({
  ...pingPicture(model),
  legend: `Time is to scale. Green: the first ${boundMs} ms after a send. A ping asks “are you there?”.`,
  msPerRow: 5,
  time: (ms) => `${ms} ms`,
  role: (lane, { events, nowMs }) =>
    lane === 1 && sinceSendMs(events, nowMs) < boundMs ? { text: "in time", tone: "good" } : null,
  instant: ({ nowMs }) => (nowMs === calmMs ? calmLabel : { text: `${boundMs} ms are over`, tone: "good", lane: 1 }),
  event: (event, before, after) => {
    const label = pingPicture(model).event!(event, before, after);
    return event.kind === "answer" ? { ...label!, detail: `after ${sinceSendMs(before, event.at)} ms` } : label;
  },
});

/** The processes of a roll call. The first one asks. */
const callers: readonly string[] = ["Ann", "Bob", "Cat"];

/** Draws a roll call beside the model of the run. `isMajority` says that it ends with a majority, not a timeout. */
export const rollCallPicture = (model: SystemModel, isMajority = false): Picture => ({
  lanes: callers,
  legend: "A ping asks “are you there?”, and a pong answers “yes”.",
  message: ({ data }) => {
    const { kind } = data as { readonly kind: string };
    return { text: kind, tone: kind === "ping" ? "blue" : "teal" };
  },
  event: ({ kind, name, data }) => {
    if (kind === "call") return { text: "calls the roll", tone: "blue" };
    if (kind !== "answer" || name !== "present") return null;
    const [, present] = data as readonly [number, readonly number[]];
    const missing = callers.filter((_, node) => !present.includes(node));
    if (missing.length === 0) return { text: "finds everyone", tone: "good" };
    const text = isMajority ? `goes on without ${missing[0]}` : `reports ${missing.join(" and ")} down`;
    return { text, tone: "purple" };
  },
  views: () => [modelView(model)],
});
