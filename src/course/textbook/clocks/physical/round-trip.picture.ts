/* One round trip as a bar: the client knows how long it is, but not where in it the server answered. */
import type { TraceEvent } from "../../../../model/index.ts";
import { type Mark, type Sketch, sketchWidth } from "../../../../tools/lesson-engine/index.ts";
import type { Snapshot, Tone } from "../../../../tools/simulator/index.ts";
import type { ClockEstimate } from "./clock-estimate.ts";
import { numberText, wallClockAt } from "./clock-readings.setup.ts";
import { clockTones, exchangeOf } from "./ntp.views.ts";

/** How much the sketch reveals. Each stage includes the one before it. */
export type Stage = "delay" | "truth" | "bounds";

type Part = readonly [name: string, ms: number, tone: Tone];

const assumedY = 28;
const trueY = 74;
const barHeight = 24;

const barOf = (parts: readonly Part[], left: number, y: number, scale: number): readonly Mark[] =>
  parts.map(([name, ms, tone], at): Mark => {
    const start = left + scale * parts.slice(0, at).reduce((sum, part) => sum + part[1], 0);
    const width = Math.max(1, scale * ms);
    const text = [`${name} ${numberText(ms, 0)} ms`, `${name} ${numberText(ms, 0)}`, numberText(ms, 0)].find(
      (one) => 6.4 * one.length + 5 < width,
    );
    const box = { x: start + width / 2, y, width, height: barHeight, radius: 3 };
    return { kind: "box", ...box, tone, key: `${y} ${name}`, ...(text !== undefined && { text }) };
  });

const note = (text: string, y: number): Mark => ({ kind: "text", x: 1, y, text, size: 11, anchor: "start" });

const roundTripOf = (requestMs: number, workMs?: number, replyMs?: number): readonly Part[] => [
  ["request", requestMs, clockTones.client],
  ...(workMs === undefined ? [] : [["server", workMs, "plain"] as const]),
  ...(replyMs === undefined ? [] : [["reply", replyMs, clockTones.server] as const]),
];

/** The gap between the assumed and the true moment at which the reply left. */
const errorMarks = (assumedX: number, trueX: number, errorMs: number): readonly Mark[] => {
  const x = (assumedX + trueX) / 2;
  const y = (assumedY + trueY) / 2;
  const isExact = errorMs < 0.05;
  const tone = isExact ? "good" : "bad";
  const width = Math.max(1, Math.abs(trueX - assumedX));
  const text = isExact ? "no error" : `error ${numberText(errorMs)} ms`;
  const side = x > sketchWidth / 2 ? ({ x: x - width / 2 - 5, anchor: "end" } as const) : undefined;
  return [
    { kind: "box", x, y, width, height: trueY - assumedY - barHeight, radius: 0, tone },
    { kind: "text", x: x + width / 2 + 5, anchor: "start", ...side, y, text, size: 11, isBold: true, tone },
  ];
};

const estimateIn = ({ data }: TraceEvent): ClockEstimate => (data as [ClockEstimate])[0];

/** The range of offsets that each estimate allows, on one ruler with the true offset. */
const boundMarks = ({ events, nowMs }: Snapshot): readonly Mark[] => {
  const xOf = (ms: number): number => 10 + 3.2 * (ms - 40);
  const trueMs = wallClockAt(events, 0, nowMs) - wallClockAt(events, 1, nowMs);
  const ranges = events.filter(({ name }) => name === "estimate").map(estimateIn);
  if (ranges.length === 0) return [];
  return [
    note("The offset must lie in each range:", 122),
    ...ranges.flatMap(({ offset, delay }, at): readonly Mark[] => {
      const y = 141 + 18 * at;
      const text = `${numberText(offset, 0)} ± ${numberText(delay / 2, 0)} ms`;
      const label = at === 0 ? { x: xOf(offset) } : ({ x: xOf(offset + delay / 2) + 5, anchor: "start" } as const);
      return [
        { kind: "box", x: xOf(offset), y, width: 3.2 * delay, height: 15, tone: "teal" },
        { kind: "text", ...label, y, text, size: 10.5, isBold: true, tone: "teal" },
      ];
    }),
    { kind: "line", points: [131, 172].map((y) => [xOf(trueMs), y]), tone: "good", width: 2 },
    { kind: "text", x: xOf(trueMs), y: 180, text: `true: ${numberText(trueMs, 0)} ms`, size: 10.5, tone: "good" },
  ];
};

/** A bar of `spanMs` fills the width. A longer one is drawn at a smaller scale. */
export const roundTripSketch = (stage: Stage, spanMs: number, snapshot: Snapshot): Omit<Sketch, "kind"> => {
  const { events, nowMs } = snapshot;
  const exchange = exchangeOf(events);
  const answer = exchange[3] && events.find(({ name, cause }) => name === "estimate" && cause === exchange[3]!.id);
  const times = [...exchange.map(({ at }) => at), nowMs].slice(0, 4);
  const [requestMs = 0, workMs, replyMs] = times.slice(1).map((ms, at) => ms - times[at]!);
  const totalMs = times.at(-1)! - times[0]!;
  const scale = (sketchWidth - 2) / Math.max(spanMs, totalMs);
  const right = 1 + scale * totalMs;
  const assumed = (): readonly Mark[] => {
    if (answer === undefined) return totalMs > 0 ? barOf([["waiting", totalMs, "amber"]], 1, assumedY, scale) : [];
    const { delay } = estimateIn(answer);
    const serverMs = exchange[2]!.wall! - exchange[1]!.wall!;
    const measured: readonly Part[] = [
      ["delay", delay, "teal"],
      ["server", serverMs, "plain"],
    ];
    if (stage === "delay") return barOf(measured, 1, assumedY, scale);
    return [
      ...barOf(roundTripOf(delay / 2, serverMs, delay / 2), right - scale * (delay + serverMs), assumedY, scale),
      ...errorMarks(right - (scale * delay) / 2, right - scale * replyMs!, Math.abs(delay / 2 - replyMs!)),
    ];
  };
  const track = (y: number): Mark => {
    const box = { x: sketchWidth / 2, y, width: sketchWidth - 2, height: barHeight, radius: 3 };
    return { kind: "box", ...box, fill: "none", isDashed: true, tone: "lane" };
  };
  const truth = [
    track(trueY),
    ...(totalMs > 0 ? barOf(roundTripOf(requestMs, workMs, replyMs), 1, trueY, scale) : []),
    note("What really happens, unseen by the client", trueY + 22),
  ];
  return {
    title: "The round trip",
    words: `The round trip has taken ${numberText(totalMs, 0)} ms, and the request ${numberText(requestMs, 0)} ms.`,
    height: { delay: 44, truth: 104, bounds: 188 }[stage],
    marks: [
      note(stage === "delay" ? "What the client measures" : "What the client assumes", 7),
      track(assumedY),
      ...assumed(),
      ...(stage === "delay" ? [] : truth),
      ...(stage === "bounds" ? boundMarks(snapshot) : []),
    ],
  };
};
