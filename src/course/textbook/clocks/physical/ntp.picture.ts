import type { TraceEvent } from "../../../../model/index.ts";
import {
  type EventLabel,
  type LessonProperty,
  type Picture,
  withSketch,
} from "../../../../tools/lesson-engine/index.ts";
import type { Snapshot, StateView } from "../../../../tools/simulator/index.ts";
import { numberText, timeOfDayText, wallClockAt } from "./clock-readings.setup.ts";
import { clockTones, ntpViews } from "./ntp.views.ts";
import { roundTripSketch, type Stage } from "./round-trip.picture.ts";
import { strataSketch } from "./strata.picture.ts";
import type { TimeMessage } from "./time-server.ts";

export const errorBound: LessonProperty = {
  id: "NTP1",
  name: "The error is at most half of the delay",
  violated: "An estimate is off by more than half of the measured delay.",
  holds: "The true offset lies within half of the delay from the estimate.",
};

const server = 0;
const client = 1;
/** The client is drawn on the left, as in the textbook's figure. */
const laneOf = (node: number): number => 1 - node;
const lanes = ["client", "time server"];
const place = (lane: string) => ({ as: lane === "client" ? "phone" : "server" }) as const;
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

/** Draws the readings of both clocks whenever the script sets the rate of either clock. */
export const driftPicture: Picture = {
  lanes,
  place,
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
  views: (snapshot) => [driftGraph(snapshot)],
};

export const strataPicture: Picture = withSketch({ ...driftPicture, views: () => [] }, strataSketch);

const timestampLabel = ({ kind, node, wall }: TraceEvent): EventLabel | null => {
  if (kind !== "send" && kind !== "deliver") return null;
  const number = node === client ? (kind === "send" ? 1 : 4) : kind === "send" ? 3 : 2;
  return { text: `t${number} = ${numberText(wall! % 1_000)}`, tone: toneOf(node!), lane: laneOf(node!) };
};

export const withRoundTrip = (picture: Picture, stage: Stage, spanMs: number): Picture =>
  withSketch(picture, (snapshot) => roundTripSketch(stage, spanMs, snapshot));

export const calculationViews = (snapshot: Snapshot): readonly StateView[] => ntpViews(snapshot).slice(1, 2);

const timestampsPicture: Picture = {
  lanes,
  processes: [client, server],
  place,
  legend: "Each timestamp is read from the clock of its own lane, in milliseconds after 08:20:00. Time is to scale.",
  msPerRow: 10,
  message: ({ node, peer, data }) => ({
    text: (data as TimeMessage).kind === "ask" ? "request" : "reply",
    tone: toneOf(node!),
    from: laneOf(node!),
    to: laneOf(peer!),
  }),
  event: timestampLabel,
  views: calculationViews,
};

/** The four timestamps of each exchange. */
export const exchangePicture: Picture = withRoundTrip(timestampsPicture, "truth", 30);

/**
 * Draws the exchange for the steps before the lesson has explained the offset. It shows only the timestamps and the
 * calculation of the delay.
 */
export const delayPicture: Picture = withRoundTrip(
  {
    ...timestampsPicture,
    views: (snapshot) =>
      calculationViews(snapshot).map((view) =>
        view.kind === "lines" ? { ...view, lines: view.lines.slice(0, 2) } : view,
      ),
  },
  "delay",
  30,
);

/** The exchange, at a scale that leaves room for slow messages. */
export const travelPicture: Picture = {
  ...withRoundTrip(timestampsPicture, "truth", 90),
  msPerRow: 24,
};

/** The exchange, with the interval that each estimate guarantees. */
export const boundsPicture: Picture = withRoundTrip({ ...travelPicture, main: "state", views: () => [] }, "bounds", 90);
