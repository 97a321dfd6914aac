import type { HandInParts } from "../../../../course/bundler/bundle-files.ts";
import type { Judged } from "../../../../course/grading/examiner.ts";
import type { Drawing } from "../../../../tools/reports/draw-violation.ts";

/** The width of a feedback page, and how its text diagrams are drawn. */
export const pagePixels = 1_200;
export const pageDrawing: Drawing = { width: 140, colour: false, ascii: false, showsAllChanges: true };

/** A hand-in, and how to grade it. Plain data, for the grader's process. */
export interface Grading {
  readonly file: string;
  /** The value of `--exercise`. Without it, the hand-in names an exercise of the course. */
  readonly exercise: string | undefined;
  /** The only test to run. */
  readonly test: string | undefined;
  readonly seed: number;
  readonly stepSeconds: number;
  readonly drawing: Drawing;
  /** The number of violated properties whose first counterexample is shrunk and drawn. */
  readonly counterexamplesMax: number;
  /** Whether counterexamples are also drawn for a feedback page. */
  readonly drawsImages: boolean;
}

/** A grading in the grader's process, which has read the hand-in. */
export interface GradingWithParts extends Grading {
  readonly parts: HandInParts;
}

/** The result of the demonstration on real processes, if the machine kept it from running. */
export const leftOut = (why: string): Judged => ({
  outcome: "holds",
  summary: `left out on this machine: ${why}`,
  notTried: "real processes",
});
