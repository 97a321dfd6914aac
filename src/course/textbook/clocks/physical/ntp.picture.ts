import type { TraceEvent } from "../../../../model/index.ts";
import type { EventLabel, LessonProperty, Picture } from "../../../../tools/lesson-engine/index.ts";
import type { IntervalsView, Snapshot, StateView } from "../../../../tools/simulator/index.ts";
import type { ClockEstimate } from "./clock-estimate.ts";
import { numberText, timeOfDayText, wallClockAt } from "./clock-readings.setup.ts";
import { clockTones, ntpViews } from "./ntp.views.ts";
import type { TimeMessage } from "./time-server.ts";

export const errorBound: LessonProperty = {
  id: "NTP1",
  name: "The error is at most half of the delay",
  violated: "An estimate is off by more than half of the measured delay.",
  holds: "The true offset lies within half of the delay from the estimate.",
};

const [server, client] = [0, 1];
/** The client is drawn on the left, as in the textbook's figure. */
const laneOf = (node: number): number => 1 - node;
const lanes = ["client", "time server"];
const toneOf = (node: number) => (node === server ? clockTones.server : clockTones.client);

const readingsOf = (events: readonly TraceEvent[], atMs: number): readonly [number, number] => [
  wallClockAt(events, client, atMs),
  wallClockAt(events, server, atMs),
];

/** Over 20 minutes, the lines of the two readings would coincide. So the graph shows their difference. */
const driftGraph = ({ events, nowMs }: Snapshot): StateView => {
  const errorAt = (node: number, ms: number): number => wallClockAt(events, node, ms) - wallClockAt(events, server, ms);
  const startMs = events.find(({ name }) => name === "clock-drift begin")?.at ?? nowMs;
  return {
    kind: "graph",
    title: "Drift is the slope, and offset the gap",
    x: { text: "minutes", from: 0, to: 20, ticks: [0, 5, 10, 15, 20] },
    y: { text: "ms ahead of the server", from: -70, to: 10, ticks: [-60, -40, -20, 0] },
    lines: [server, client].map((node) => ({
      text: node === server ? "server" : "client",
      ...(node === client && { detail: `${numberText(errorAt(node, nowMs), 0)} ms` }),
      tone: toneOf(node),
      points: [startMs, nowMs].map((ms) => [ms / 60_000, errorAt(node, ms)]),
    })),
  };
};

const driftViews = ({ events }: Snapshot): readonly StateView[] => [
  {
    kind: "table",
    title: "The clocks drift apart",
    columns: ["client's clock", "server's clock", "offset"],
    rows: events
      .filter(({ name }) => name === "clock-drift begin")
      .map(({ at }) => {
        const [own, theirs] = readingsOf(events, at);
        const cells = [
          { text: timeOfDayText(own), tone: clockTones.client },
          { text: timeOfDayText(theirs), tone: clockTones.server },
          { text: `${numberText(theirs - own)} ms`, tone: "teal" as const },
        ];
        return { name: `${Math.round(at / 60_000)} min`, cells };
      }),
  },
];

/** Draws the readings of both clocks whenever the script sets the rate of either clock. */
export const driftPicture: Picture = {
  lanes,
  main: "state",
  legend: "Dots in one row are readings of the two clocks at the same instant.",
  event: ({ name, at }, before) => {
    if (name !== "clock-drift begin") return null;
    const [own, theirs] = readingsOf(before, at);
    return {
      text: timeOfDayText(own),
      tone: clockTones.client,
      lane: laneOf(client),
      beside: [{ text: timeOfDayText(theirs), tone: clockTones.server, lane: laneOf(server) }],
    };
  },
  views: (snapshot) => [driftGraph(snapshot), ...driftViews(snapshot)],
};

const timestampLabel = ({ kind, node, wall }: TraceEvent): EventLabel | null => {
  if (kind !== "send" && kind !== "deliver") return null;
  const number = node === client ? (kind === "send" ? 1 : 4) : kind === "send" ? 3 : 2;
  return { text: `t${number} = ${numberText(wall! % 1_000)}`, tone: toneOf(node!), lane: laneOf(node!) };
};

/** The four timestamps of each exchange. */
export const exchangePicture: Picture = {
  lanes,
  legend: "Each timestamp is read from the clock of its own lane, in milliseconds after 08:20:00. Time is to scale.",
  msPerRow: 15,
  message: ({ node, peer, data }) => ({
    text: (data as TimeMessage).kind === "ask" ? "request" : "reply",
    tone: toneOf(node!),
    from: laneOf(node!),
    to: laneOf(peer!),
  }),
  event: timestampLabel,
};

/**
 * Draws the exchange for the steps before the lesson has explained the offset. It shows only the timestamps and the
 * calculation of the delay.
 */
export const delayPicture: Picture = {
  ...exchangePicture,
  views: (snapshot) =>
    ntpViews(snapshot)
      .slice(0, 2)
      .map((view) => (view.kind === "lines" ? { ...view, lines: view.lines.slice(0, 2) } : view)),
};

/** The exchange, with the true travel time of each message. */
export const travelPicture: Picture = {
  ...exchangePicture,
  msPerRow: 24,
  legend: `${exchangePicture.legend} The client cannot see the travel times.`,
  event: (event, before) => {
    const label = timestampLabel(event);
    if (label === null || event.kind !== "deliver") return label;
    const send = before.findLast(({ id }) => id === event.cause)!;
    return { ...label, detail: `travelled ${numberText(event.at - send.at)} ms` };
  },
};

const tickMs = 10;

/**
 * A ruler for a view of intervals. That view spaces all ends evenly, so the ruler adds ticks between the ends to keep
 * the view roughly to scale.
 */
const rulerOf = (ends: readonly number[]): IntervalsView["rows"][number] => {
  const [least, most] = [Math.min(...ends), Math.max(...ends)];
  const ticks = Array.from({ length: (most - least) / tickMs }, (_, at) => least + at * tickMs).filter((tick) =>
    ends.every((end) => Math.abs(end - tick) > tickMs / 2),
  );
  const marks = [...ends, ...ticks].sort((one, other) => one - other);
  return { name: "ms", intervals: marks.map((ms) => ({ text: numberText(ms), from: ms, to: ms })) };
};

const boundsView = ({ events, nowMs }: Snapshot): StateView => {
  const [own, theirs] = readingsOf(events, nowMs);
  const point = theirs - own;
  const ranges = events
    .filter(({ name }) => name === "estimate")
    .map(({ data }) => {
      const [{ offset, delay }] = data as [ClockEstimate];
      const [from, to] = [Math.round(offset - delay / 2), Math.round(offset + delay / 2)];
      return { text: `${numberText(offset)} ± ${numberText(delay / 2)}`, tone: "teal" as const, from, to, point };
    });
  const rows = ranges.map((range, at) => ({ name: `try ${at + 1}`, intervals: [range] }));
  return {
    kind: "intervals",
    axis: "offset",
    title: `Possible offsets (● the true ${numberText(point, 0)} ms)`,
    rows: rows.length === 0 ? [] : [...rows, rulerOf(ranges.flatMap(({ from, to }) => [from, to]))],
  };
};

/** The exchange, with the interval that each estimate guarantees in place of the table of timestamps. */
export const boundsPicture: Picture = {
  ...travelPicture,
  main: "state",
  views: (snapshot) => [boundsView(snapshot), ...ntpViews(snapshot).slice(1, 2)],
};
