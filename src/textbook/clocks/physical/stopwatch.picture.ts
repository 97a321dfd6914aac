import type { EventLabel, Picture } from "../../../lesson/index.ts";
import type { ClockKind, TraceEvent } from "../../../model/index.ts";
import type { Snapshot, StateView } from "../../../simulate/index.ts";
import { wallClockAt } from "./clock-readings.setup.ts";
import {
  columnOf,
  durationsView,
  kindTones,
  latestTaskOf,
  readingOf,
  secondsText,
  stopwatchViews,
} from "./stopwatch.views.ts";

const laneOf = { wall: 0, program: 1, monotonic: 2 } as const;

const taskText = ({ kind, name, data }: TraceEvent): string | null => {
  const [task, ms] = (kind === "call" || name === "elapsed" ? data : []) as [string?, number?];
  if (task === undefined) return null;
  return kind === "call" ? `${task} starts` : `took ${secondsText(ms!)}`;
};

type Readings = { readonly [clock in ClockKind]: number };

/** Both clocks of the first computer at some time. */
export const readingsAt = (events: readonly TraceEvent[], atMs: number): Readings => {
  const boot = events.find(({ kind }) => kind === "boot")!;
  const past = events.filter(({ at }) => at <= atMs);
  return { wall: wallClockAt(past, 0, atMs), monotonic: boot.monotonic! + atMs - boot.at };
};

/**
 * The label of a jump of the clock. The clock step that sets the date at the start of a run is not part of the story,
 * and gets no label.
 */
const jumpText = ({ name = "", at }: TraceEvent): string | undefined =>
  at > 1 ? { "leap-second begin": "leap second", "clock-step begin": "NTP sets the clock" }[name] : undefined;

const isRepeat = (events: readonly TraceEvent[]): boolean => events.some(({ name }) => name === "leap-second begin");

/** The dots on both clocks' lanes. */
const clockLabels = (events: readonly TraceEvent[], atMs: number): readonly [EventLabel, EventLabel] => {
  const { wall, monotonic } = readingsAt(events, atMs);
  return [
    { ...readingOf("wall", wall), lane: laneOf.wall, ...(isRepeat(events) && { tone: "amber", detail: "again" }) },
    { ...readingOf("monotonic", monotonic), lane: laneOf.monotonic },
  ];
};

const eventLabel = (event: TraceEvent, before: readonly TraceEvent[]): EventLabel | null => {
  const [task, jump] = [taskText(event), jumpText(event)];
  if (task === null && jump === undefined) return null;
  const [wall, monotonic] = clockLabels([...before, event], event.at);
  if (task !== null) return { text: task, tone: "purple", lane: laneOf.program, beside: [wall, monotonic] };
  const byMs = readingsAt([...before, event], event.at).wall - readingsAt(before, event.at).wall;
  const detail = `${secondsText(Math.abs(byMs))} ${byMs < 0 ? "back" : "forward"}`;
  return { text: jump!, detail, tone: "amber", lane: laneOf.program, beside: [{ ...wall, tone: "amber" }, monotonic] };
};

/** The bars show the last two seconds of the day. */
const barMs = 2_000;

/**
 * Draws one bar for each row of the figure. The length of a bar shows the time of day, so the bars form a staircase in
 * which a jump of the clock stands out.
 */
const staircase = ({ events, nowMs }: Snapshot, ticksMs: readonly number[]): StateView => {
  const jumps = events.filter(jumpText).map(({ at }) => at);
  const moments = [...ticksMs.filter((ms) => ms <= nowMs), ...jumps, ...events.filter(taskText).map(({ at }) => at)];
  const rows = moments
    .sort((one, other) => one - other)
    .map((ms) => {
      const { wall, monotonic } = readingsAt(events, ms);
      const tone = jumps.some((at) => at <= ms) ? ("amber" as const) : kindTones.wall;
      const name = readingOf("monotonic", monotonic).text;
      const byMs = jumps.includes(ms) ? wall - readingsAt(events, ms - 1).wall - 1 : 0;
      const jump = byMs === 0 ? "" : byMs < 0 ? " ◀ jump" : " jump ▶";
      return { name, text: readingOf("wall", wall).text + jump, tone, share: (wall % barMs) / barMs };
    });
  return { kind: "bars", title: "The time of day at each monotonic reading", rows };
};

/** One computer: the program between its two clocks. `ticksMs` are the run's moves without inputs. */
export const twoClocksPicture = (used: ClockKind, ticksMs: readonly number[]): Picture => ({
  lanes: ["time-of-day clock", "program", "monotonic clock"],
  legend: "All three lanes belong to one computer. A row shows what both of its clocks read at that instant.",
  role: (lane) => (lane === laneOf[used] ? { text: "used for timing", tone: kindTones[used] } : null),
  event: eventLabel,
  instant: ({ events, nowMs }) => {
    const [wall, monotonic] = clockLabels(events, nowMs);
    return { ...wall, beside: [monotonic] };
  },
  views: (snapshot) => [staircase(snapshot, ticksMs), ...stopwatchViews(snapshot)],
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
