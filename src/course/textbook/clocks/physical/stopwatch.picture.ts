import type { ClockKind, TraceEvent } from "../../../../model/index.ts";
import type { EventLabel, Picture } from "../../../../tools/lesson-engine/index.ts";
import type { Fault, GraphView, LinesView, Snapshot, Tone } from "../../../../tools/simulator/index.ts";
import { wallClockAt } from "./clock-readings.setup.ts";
import { kindTones, latestTaskOf, readingOf, secondsText } from "./stopwatch.views.ts";

const laneOf = { wall: 0, program: 1, monotonic: 2 } as const;

const taskText = ({ kind, name, data }: TraceEvent): string | null => {
  const [task, ms] = (kind === "call" || name === "elapsed" ? data : []) as [string?, number?];
  if (task === undefined) return null;
  return kind === "call" ? `${task} starts` : `took ${secondsText(ms!)}`;
};

const isSlew = ({ name }: TraceEvent): boolean => name === "clock-drift begin";

type Readings = { readonly [clock in ClockKind]: number };

/** Both clocks of the first computer at some time. */
export const readingsAt = (events: readonly TraceEvent[], atMs: number): Readings => {
  const boot = events.find(({ kind }) => kind === "boot")!;
  const past = events.filter(({ at }) => at <= atMs);
  const unstepped = wallClockAt([boot, ...past.filter(isSlew)], 0, atMs);
  return { wall: wallClockAt(past, 0, atMs), monotonic: boot.monotonic! + unstepped - boot.wall! };
};

/** The label of a correction of the clock. Those that set up a run are not part of the story, and get no label. */
const correctionText = ({ name = "", at, data }: TraceEvent): string | undefined => {
  if (at <= 1) return undefined;
  if (name !== "clock-drift begin")
    return { "leap-second begin": "leap second", "clock-step begin": "NTP sets the clock" }[name];
  return (data as Fault & { kind: "clock-drift" }).partsPerMillion === 0 ? "smear ends" : "smear begins";
};

const tenths = (ms: number): number => Math.round(ms / 100) * 100;

const isRepeat = (events: readonly TraceEvent[]): boolean => events.some(({ name }) => name === "leap-second begin");

/** The dots on both clocks' lanes. */
const clockLabels = (events: readonly TraceEvent[], atMs: number): readonly [EventLabel, EventLabel] => {
  const { wall, monotonic } = readingsAt(events, atMs);
  return [
    {
      ...readingOf("wall", tenths(wall)),
      lane: laneOf.wall,
      ...(isRepeat(events) && { tone: "amber", detail: "again" }),
    },
    { ...readingOf("monotonic", tenths(monotonic)), lane: laneOf.monotonic },
  ];
};

const eventLabel = (event: TraceEvent, before: readonly TraceEvent[]): EventLabel | null => {
  const [task, correction] = [taskText(event), correctionText(event)];
  if (task === null && correction === undefined) return null;
  const [wall, monotonic] = clockLabels([...before, event], event.at);
  if (task !== null) return { text: task, tone: "purple", lane: laneOf.program, beside: [wall, monotonic] };
  const label = { text: correction!, tone: "amber", lane: laneOf.program } as const;
  if (isSlew(event)) return { ...label, beside: [wall, monotonic] };
  const byMs = readingsAt([...before, event], event.at).wall - readingsAt(before, event.at).wall;
  const detail = `${secondsText(Math.abs(byMs))} ${byMs < 0 ? "back" : "forward"}`;
  return { ...label, detail, beside: [{ ...wall, tone: "amber" }, monotonic] };
};

/** The stretch of true time that a graph shows. Its axis counts seconds from `zeroMs`, with a tick every `tickMs`. */
export interface Stretch {
  readonly fromMs: number;
  readonly toMs: number;
  readonly zeroMs: number;
  readonly tickMs: number;
}

const timeAxis = ({ fromMs, toMs, zeroMs, tickMs }: Stretch): GraphView["x"] => {
  const from = Math.round(fromMs - zeroMs) / 1_000;
  const ticks = Array.from(
    { length: Math.round((toMs - fromMs) / tickMs) + 1 },
    (_, at) => from + (at * tickMs) / 1_000,
  );
  return { text: "true time in s", from, to: ticks.at(-1)!, ticks };
};

type Point = readonly [ms: number, reading: number];

/**
 * The corners of a clock's line up to `endMs`, and its point at the start of the upload. The clocks have unrelated
 * origins, so the monotonic clock's line starts at 0, and the time of day's simply starts above it.
 */
const lineOf = (clock: ClockKind, events: readonly TraceEvent[], { fromMs, toMs }: Stretch, endMs: number) => {
  const changes = events.filter(({ kind }) => kind === "boot" || kind === "fault");
  const origin = readingsAt(changes, fromMs)[clock] - (clock === "wall" ? toMs - fromMs : 0);
  const pointAt = (ms: number, untilId = Number.POSITIVE_INFINITY): Point => {
    const past = changes.filter(({ id }) => id < untilId);
    return [ms, readingsAt(past, ms)[clock] - origin];
  };
  const corners = changes
    .filter((event) => correctionText(event) !== undefined && event.at > fromMs && event.at <= endMs)
    .flatMap(({ at, id }) => [pointAt(at, id), pointAt(at, id + 1)]);
  const [start] = latestTaskOf(events, 0);
  return { points: [pointAt(fromMs), ...corners, pointAt(endMs)], atStart: start && pointAt(start.at, start.id) };
};

/** Both clocks' readings over true time. A dashed line keeps the time of day at which the upload started. */
const clocksGraph = ({ events, nowMs }: Snapshot, stretch: Stretch): GraphView => {
  const { fromMs, toMs, zeroMs } = stretch;
  const endMs = Math.max(fromMs, Math.min(nowMs, toMs));
  const xOf = (ms: number): number => (ms - zeroMs) / 1_000;
  const plotted = (...points: readonly Point[]) => points.map(([ms, reading]) => [xOf(ms), reading] as const);
  const [start, end] = latestTaskOf(events, 0);
  const { points, atStart } = lineOf("wall", events, stretch, endMs);
  // The axis has room for the rest of the line, so that it changes only at a jump.
  const heights = [0, 2 * (toMs - fromMs), points.at(-1)![1] + toMs - endMs, ...points.map(([, reading]) => reading)];
  const [least, most] = [Math.min(...heights), Math.max(...heights)];
  const now = readingsAt(events, nowMs);
  const labelOf = (clock: ClockKind, text: string) => ({
    text,
    tone: kindTones[clock],
    ...(nowMs >= fromMs && { detail: readingOf(clock, tenths(now[clock])).text }),
  });
  const smear = events.filter((event) => isSlew(event) && correctionText(event) !== undefined);
  const spanOf = (text: string, tone: Tone, [first, last]: readonly (TraceEvent | undefined)[]) =>
    first === undefined ? [] : [{ text, tone, from: xOf(first.at), to: xOf(last?.at ?? endMs) }];
  return {
    kind: "graph",
    title: "What the two clocks read",
    x: timeAxis(stretch),
    // The name of the span needs room below the lines.
    y: { text: "reading", from: least - (most - least) / 7, to: most },
    lines: [
      { text: "", tone: kindTones.wall, points: atStart ? plotted(atStart, [endMs, atStart[1]]) : [] },
      { ...labelOf("wall", "time of day"), points: plotted(...points) },
      { ...labelOf("monotonic", "monotonic"), points: plotted(...lineOf("monotonic", events, stretch, endMs).points) },
    ],
    spans: [...spanOf("smear", "amber", smear), ...spanOf("upload", "purple", [start, end])],
  };
};

/** The program as it would be written in Python, with the values that it has read so far. */
const programView = ({ events, atFault }: Snapshot, used: ClockKind): LinesView => {
  const [start, end] = latestTaskOf(events, 0);
  const reads = (name: string, event: TraceEvent | undefined) => {
    const text = `${name} = time.${used === "wall" ? "time" : "monotonic"}()`;
    return event
      ? { text: `${text} # ${readingOf(used, tenths(event[used]!)).text}`, tone: kindTones[used] }
      : { text };
  };
  const took = "took = end - start";
  return {
    kind: "lines",
    title: "The program, in Python",
    lines: [
      reads("start", start),
      { text: "upload()" },
      reads("end", end),
      end === undefined
        ? { text: took }
        : {
            text: `${took} # ${secondsText((end.data as [string, number])[1])}`,
            tone: atFault.has(end.id) ? "bad" : "purple",
          },
    ],
  };
};

/** One computer: the program between its two clocks. */
export const twoClocksPicture = (used: ClockKind, stretchOf: (snapshot: Snapshot) => Stretch): Picture => ({
  lanes: ["time-of-day clock", "program", "monotonic clock"],
  main: "state",
  legend:
    "All three lanes belong to one computer. A row shows what both of its clocks read at that instant. In the graph, the dashed line is the time of day at which the upload started.",
  role: (lane) => (lane === laneOf[used] ? { text: "used for timing", tone: kindTones[used] } : null),
  event: eventLabel,
  instant: ({ events, nowMs }) => {
    const [wall, monotonic] = clockLabels(events, nowMs);
    return { ...wall, beside: [monotonic] };
  },
  views: (snapshot) => [clocksGraph(snapshot, stretchOf(snapshot)), programView(snapshot, used)],
});

/** The clocks tick at the same rate, so their lines are parallel. */
const twoComputersGraph = ({ events, nowMs }: Snapshot): GraphView => ({
  kind: "graph",
  title: "What the monotonic clocks read",
  x: timeAxis({ fromMs: 0, toMs: 500, zeroMs: 0, tickMs: 100 }),
  y: { text: "reading in s", from: 4.5, to: 7, ticks: [5, 6, 7] },
  lines: events
    .filter(({ kind }) => kind === "boot")
    .map(({ node, monotonic = 0 }) => ({
      text: `computer ${"AB"[node!]}`,
      detail: readingOf("monotonic", tenths(monotonic + nowMs)).text,
      tone: kindTones.monotonic,
      points: [0, nowMs].map((ms) => [ms / 1_000, (monotonic + ms) / 1_000]),
    })),
});

/** The monotonic clocks of two computers. */
export const twoComputersPicture: Picture = {
  lanes: ["computer A", "computer B"],
  main: "state",
  legend: "Dots in one row happen at the same instant. Each shows the monotonic clock of its own computer.",
  event: (event) => {
    const detail = taskText(event);
    return detail === null ? null : { ...readingOf("monotonic", event.monotonic!), detail };
  },
  views: (snapshot) => [twoComputersGraph(snapshot)],
};
