import { type Mark, pointAt } from "../../../../tools/lesson-engine/index.ts";
import type { Tone } from "../../../../tools/simulator/index.ts";

/** A clock with only a second hand. */
export interface ClockFace {
  readonly name: string;
  readonly x: number;
  readonly tone: Tone;
  /** The seconds that one turn of the hand takes. */
  readonly turnSeconds: number;
  /** The numerals start again at this number. */
  readonly wrapsAt: number;
  readonly readingMs: number;
  readonly readingText: string;
  /** The reading at the start of the task, and the difference from it that is shaded. */
  readonly span?: { readonly fromMs: number; readonly ms: number; readonly text: string; readonly tone: Tone };
}

const faceY = 72;
const radius = 53;
const sectorCorners = 24;

export const clockFaceHeight = 162;

export const clockFaceMarks = (face: ClockFace): readonly Mark[] => {
  const { name, x, tone, turnSeconds, wrapsAt, readingMs, readingText, span } = face;
  const turnMs = 1_000 * turnSeconds;
  const at = (ms: number, distance: number): readonly [number, number] => {
    const [dx, dy] = pointAt((ms % turnMs) / turnMs, distance);
    return [x + dx, faceY + dy];
  };
  const disc = (size: number) =>
    ({ kind: "box", x, y: faceY, width: 2 * size, height: 2 * size, radius: size }) as const;
  const stepMs = turnSeconds > 4 ? 500 : 100;
  const ticks = Array.from({ length: turnMs / stepMs }, (_, tick): Mark => {
    const ms = tick * stepMs;
    const isSecond = (tick * stepMs) % 1_000 === 0;
    return { kind: "line", points: [at(ms, radius), at(ms, radius - (isSecond ? 7 : 4))], width: isSecond ? 2 : 0.8 };
  });
  // A turn is shorter than a minute, so the face shows the seconds around its reading.
  const numerals = Array.from({ length: turnSeconds }, (_, index): Mark => {
    const second = Math.ceil(readingMs / 1_000 - turnSeconds / 2) + index;
    const [numeralX, y] = at(1_000 * second, radius - 16);
    return {
      kind: "text",
      x: numeralX,
      y,
      text: `${second % wrapsAt}`.padStart(wrapsAt === 60 ? 2 : 1, "0"),
      size: 10,
      tone: "plain",
    };
  });
  const shaded = ({ fromMs, ms, text, tone: spanTone }: NonNullable<ClockFace["span"]>): readonly Mark[] => {
    const sweptMs = Math.max(-turnMs, Math.min(turnMs, ms));
    const rim = Array.from({ length: sectorCorners + 1 }, (_, corner) =>
      at(fromMs + (sweptMs * corner) / sectorCorners, radius),
    );
    return [
      { kind: "line", points: [[x, faceY], ...rim], end: "closed", width: 1, tone: spanTone, key: `${name} sector` },
      { kind: "line", points: rim, width: 5, tone: spanTone, key: `${name} arc` },
      { kind: "text", x, y: faceY + radius + 29, text, size: 11, isBold: true, tone: spanTone },
    ];
  };
  return [
    { kind: "text", x, y: 7, text: name, size: 11, isBold: true, tone },
    { ...disc(radius), fill: "none", tone },
    ...ticks,
    ...(span === undefined ? [] : shaded(span)),
    ...numerals,
    { kind: "line", points: [[x, faceY], at(readingMs, radius - 6)], width: 2.2, tone, key: `${name} hand` },
    { ...disc(4), fill: "solid", tone },
    { kind: "text", x, y: faceY + radius + 13, text: readingText, size: 13, isBold: true, tone },
  ];
};
