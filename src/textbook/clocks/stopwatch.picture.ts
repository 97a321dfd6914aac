import type { EventLabel, Picture } from "../../lesson/index.ts";
import type { ClockKind, TraceEvent } from "../../model/index.ts";
import { wallClockAt } from "./clock-readings.setup.ts";
import { columnOf, durationsView, kindTones, latestTaskOf, readingOf, secondsText } from "./stopwatch.views.ts";

const laneOf = { wall: 0, program: 1, monotonic: 2 } as const;

const taskText = ({ kind, name, data }: TraceEvent): string | null => {
  const [task, ms] = (kind === "call" || name === "elapsed" ? data : []) as [string?, number?];
  if (task === undefined) return null;
  return kind === "call" ? `${task} starts` : `took ${secondsText(ms!)}`;
};

/** The step that sets the date before the first task is not a part of the story. */
const jumpLabel = (event: TraceEvent, before: readonly TraceEvent[]): EventLabel | null => {
  const text = { "leap-second begin": "leap second", "clock-step begin": "NTP sets it" }[event.name ?? ""];
  if (text === undefined || !before.some(({ kind }) => kind === "call")) return null;
  const [from, to] = [before, [...before, event]].map((all) => readingOf("wall", wallClockAt(all, 0, event.at)).text);
  return { text, detail: `from ${from}\nto ${to}`, tone: "amber", lane: laneOf.wall };
};

/** One computer: the program between its two clocks. */
export const twoClocksPicture = (used: ClockKind): Picture => ({
  lanes: ["time-of-day clock", "program", "monotonic clock"],
  legend: "All three lanes belong to one computer. A row shows what both of its clocks read at that instant.",
  role: (lane) => (lane === laneOf[used] ? { text: "used for timing", tone: kindTones[used] } : null),
  event: (event, before) => {
    const text = taskText(event);
    if (text === null) return jumpLabel(event, before);
    const clocks = ["wall", "monotonic"] as const;
    const beside = clocks.map((clock) => ({ ...readingOf(clock, event[clock]!), lane: laneOf[clock] }));
    return { text, tone: "purple", lane: laneOf.program, beside };
  },
});

/** The monotonic clocks of two computers. */
export const twoComputersPicture: Picture = {
  lanes: ["computer A", "computer B"],
  legend: "Dots in one row happen at the same instant. Each shows the monotonic clock of its own computer.",
  event: (event) => {
    const detail = taskText(event);
    return detail === null ? null : { ...readingOf("monotonic", event.monotonic!), detail };
  },
  views: ({ events }) => [
    durationsView("Two monotonic clocks", {
      "computer A": columnOf("monotonic", latestTaskOf(events, 0)),
      "computer B": columnOf("monotonic", latestTaskOf(events, 1)),
    }),
  ],
};
