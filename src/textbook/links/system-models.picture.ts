import { type EventLabel, isReplay, type Picture } from "../../lesson/index.ts";
import type { SystemModel, TraceEvent } from "../../model/index.ts";
import type { Cell, Snapshot, StateView, TableView } from "../../simulate/index.ts";
import type { NumberSet } from "./number-set.ts";
import type { Numbered } from "./perfect-link.ts";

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

const modelView = (model: SystemModel): TableView => ({
  kind: "table",
  title: "The model of this run (✔)",
  columns: ["least goes wrong", "", "most goes wrong"],
  rows: choices.map(([part, all]) => ({
    name: part,
    cells: all.map((choice): Cell => {
      const text = usualNames[choice] ?? choice;
      return choice === model[part] ? { text: `✔ ${text}`, tone: "teal" } : { text };
    }),
  })),
});

const contentOf = ({ data }: TraceEvent): string => (data as [number, string])[1];

const applications = ({ events }: Snapshot): StateView => {
  const itemsOf = (kind: TraceEvent["kind"]): readonly Cell[] =>
    events
      .filter((one, at) => one.kind === kind && !(kind === "answer" && isReplay(events.slice(0, at))))
      .map(contentOf)
      .map((text, at, all) => ({ text, tone: all.indexOf(text) < at ? "bad" : kind === "call" ? "blue" : "purple" }));
  return {
    kind: "lists",
    title: "What the applications see",
    rows: [
      { name: "Ann sent", items: itemsOf("call") },
      { name: "delivered as new", items: itemsOf("answer") },
    ],
  };
};

/** The numbers by which the bank recognizes a copy. A logged link has them on disk. */
const remembered = ({ state, entries }: Snapshot): StateView => {
  const { delivered } = state<{ readonly delivered: readonly NumberSet[] | ReadonlySet<string> }>(1, "");
  const count = "size" in delivered ? delivered.size : delivered[0]!.next;
  const numbers = (length: number) => Array.from({ length }, (_, at): Cell => ({ text: `#${at}`, tone: "blue" }));
  return {
    kind: "lists",
    title: "The numbers that the bank knows",
    rows: [
      { name: "in memory", items: numbers(count) },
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
  if (event.kind === "deliver" && !after.some(({ kind, cause }) => kind === "answer" && cause === event.id))
    return { text: "drops the copy", tone: "good" };
  if (event.kind !== "answer") return null;
  if (isReplay(before)) return { text: "replays its log", tone: "teal" };
  const send = before.findLast(({ kind }) => kind === "send")!;
  // Only the runs on the bare network are about delays.
  const delay = before.every(({ kind }) => kind !== "timer") &&
    typeof send.data === "string" && { detail: `after ${event.at - send.at} ms` };
  return { text: "delivers", tone: "purple", ...delay };
};

/** Draws one payment on a link beside the model of the run. `filters` says that the link drops duplicates by number. */
export const linkPicture = (model: SystemModel, filters: boolean): Picture => ({
  lanes,
  legend: "“delivers”: the link hands a message to the bank's application.",
  message: ({ data }) => {
    if (typeof data === "string") return { text: data, tone: "blue" };
    const { sequence, message } = data as Numbered<string>;
    return { text: filters ? `#${sequence} ${message}` : message, tone: "blue" };
  },
  event: eventLabel,
  time: (ms) => `${ms} ms`,
  views: (snapshot) => [modelView(model), applications(snapshot), ...(filters ? [remembered(snapshot)] : [])],
});
