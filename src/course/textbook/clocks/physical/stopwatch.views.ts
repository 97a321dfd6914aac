import type { ClockKind, TraceEvent } from "../../../../model/index.ts";
import type { Cell, Snapshot, StateView } from "../../../../tools/simulator/index.ts";
import { numberText, timeOfDayText } from "./clock-readings.setup.ts";

/** A duration in seconds. */
export const secondsText = (ms: number): string => `${numberText(ms / 1_000, 3)} s`;

/** The colour of each kind of clock. */
export const kindTones = { wall: "blue", monotonic: "teal" } as const;

/** A clock's reading, without trailing zeros. */
export const readingOf = (clock: ClockKind, ms: number): Required<Omit<Cell, "detail">> => ({
  text:
    clock === "wall" ? timeOfDayText(ms).replace(/0{1,2}$/, "") : `${(ms / 1_000).toFixed(3).replace(/0{1,2}$/, "")} s`,
  tone: kindTones[clock],
});

/** The start of a process's latest task, and its end if it has ended. */
export const latestTaskOf = (events: readonly TraceEvent[], node: number): readonly TraceEvent[] => {
  const own = events.filter((event) => event.node === node);
  const start = own.findLast(({ kind }) => kind === "call");
  if (start === undefined) return [];
  return [start, ...own.filter(({ name, id }) => name === "elapsed" && id > start.id).slice(0, 1)];
};

/** The rows start, end and difference for one clock. */
const columnOf = (
  clock: ClockKind,
  [start, end]: readonly TraceEvent[],
  atFault?: Snapshot["atFault"],
): readonly Cell[] => {
  const reading = (event: TraceEvent | undefined): Cell => (event ? readingOf(clock, event[clock]!) : { text: "" });
  if (start === undefined || end === undefined) return [reading(start), { text: "" }, { text: "" }];
  const elapsedMs = end[clock]! - start[clock]!;
  const isReported = Math.abs((end.data as [string, number])[1] - elapsedMs) < 0.001;
  const tone = (elapsedMs < 0 || atFault?.has(end.id)) && isReported ? "bad" : kindTones[clock];
  return [reading(start), reading(end), { text: secondsText(elapsedMs), tone }];
};

/** A table of durations, with one column for each clock. */
const durationsView = (title: string, columns: { readonly [name: string]: readonly Cell[] }): StateView => ({
  kind: "table",
  title,
  columns: Object.keys(columns),
  rows: ["start", "end", "end − start"].map((name, row) => ({
    name,
    cells: Object.values(columns).map((cells) => cells[row]!),
  })),
});

/** Both clocks at the start and the end of the latest task. */
export const stopwatchViews = ({ events, names, atFault }: Snapshot): readonly StateView[] => {
  const node = events.findLast(({ kind, name }) => kind === "call" || name === "elapsed")?.node;
  if (node === undefined) return [];
  const task = latestTaskOf(events, node);
  const [name] = task[0]!.data as [string];
  return [
    durationsView(names.length > 1 ? `${name} at ${names[node]}, on both clocks` : `The ${name} on both clocks`, {
      "time-of-day clock": columnOf("wall", task, atFault),
      "monotonic clock": columnOf("monotonic", task, atFault),
    }),
  ];
};
