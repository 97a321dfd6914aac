import type { Scene } from "../scene/scene.ts";
import { firstFrom } from "./visible-rows.ts";

/** `1,234.5`, with at most one decimal. */
const numberText = (value: number): string => `${Math.round(10 * value) / 10}`.replace(/\B(?=(?:\d{3})+\b)/g, ",");

/** Virtual time in words. */
export const msText = (ms: number): string => `${numberText(ms)} ms`;

/** The virtual time of a position. After the last column, each unit is a millisecond. */
export const timeOf = ({ layout, timesMs }: Scene, at: number): number => {
  if (layout.axis === "time") return at;
  const column = Math.max(0, Math.min(timesMs.length - 1, Math.floor(at)));
  const ms = timesMs[column]!;
  return ms + Math.max(0, at - column) * ((timesMs[column + 1] ?? ms + 1) - ms);
};

/** The position of a virtual time. */
export const positionOfTime = ({ layout, timesMs }: Scene, ms: number): number => {
  if (layout.axis === "time") return ms;
  const column = firstFrom(timesMs, ms) - 1;
  if (column < 0) return 0;
  const before = timesMs[column]!;
  return column + (ms - before) / ((timesMs[column + 1] ?? before + 1) - before);
};

/** A position in words: `12 ms` or `step 12`. */
export const positionText = (scene: Scene, at: number): string =>
  scene.isTimed ? msText(timeOf(scene, at)) : `step ${numberText(Math.floor(at))}`;
