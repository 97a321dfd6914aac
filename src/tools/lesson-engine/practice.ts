/* Practice on fresh diagrams. Only the lessons of the course have it, because each diagram is run in the page's worker. */
import { type Cell, type Snapshot, UsageError } from "../simulator/index.ts";
import type { LessonStep } from "./lesson.ts";
import type { Move } from "./moves.ts";

/** An event to stamp. `event` is its label in the figure, and `why` applies the rule to its numbers. */
export interface StampTask {
  readonly event: string;
  readonly stamp: readonly number[];
  readonly why: string;
}

/** Two events by their labels, and why they are concurrent or not. */
export interface EventPair {
  readonly events: readonly [string, string];
  readonly isConcurrent: boolean;
  /** The events on a path from the first to the second. Empty if they are concurrent. */
  readonly path: readonly string[];
  readonly why: string;
}

/** An operation from its call to its return. The times are whole numbers from 0. */
export interface OperationBar extends Cell {
  readonly isRead: boolean;
  readonly lane: number;
  readonly from: number;
  readonly to: number;
}

/** What follows if the linearization points are in one order. Operations are given by their positions among the bars. */
export interface PointOrder {
  readonly order: readonly number[];
  /** The checker's verdict. */
  readonly fits: boolean;
  /** The reads that don't return the latest write, and why. */
  readonly wrong: readonly { readonly bar: number; readonly why: string }[];
  /** The value of a single copy at the start, and after each point. */
  readonly values: readonly Cell[];
}

/** Only the order of the points matters, so every order is judged in advance, and the page answers during a drag. */
export interface PointsDrill {
  readonly kind: "points";
  readonly bars: readonly OperationBar[];
  readonly orders: readonly PointOrder[];
  /** A point for each bar. Undefined if no points fit. */
  readonly solution: readonly number[] | undefined;
  readonly moral: string;
}

/** The questions on one diagram, with the answers of its run. */
export type Drill =
  /** `fields` names each number of a stamp. */
  | { readonly kind: "stamp"; readonly fields: readonly string[]; readonly tasks: readonly StampTask[] }
  | { readonly kind: "pair"; readonly pairs: readonly EventPair[] }
  /** Nothing is asked: the student selects an event, and sees its past and its future. */
  | { readonly kind: "cone"; readonly pairs: readonly EventPair[]; readonly first: string }
  | PointsDrill;

export interface Practice {
  moves(seed: number): readonly Move[];
  drill(snapshot: Snapshot): Drill;
}

/** A symbol keeps the practice out of the fields that a lecturer's lesson may have. */
const practice: unique symbol = Symbol("practice");

type PracticeStep = LessonStep & { readonly [practice]?: Practice };

/** A step that shows the first diagram. It must be the only step of its run. */
export const practiceStep = (step: Omit<LessonStep, "part" | "moves">, own: Practice): LessonStep => {
  const made: PracticeStep = { ...step, part: "play", moves: own.moves(1), [practice]: own };
  return made;
};

export const practiceOf = (step: PracticeStep | undefined): Practice | undefined => step?.[practice];

/** The moves of another diagram. Throws `UsageError` unless the seed is a whole number. */
export const practiceMoves = ({ moves }: Practice, seed: string | undefined): readonly Move[] => {
  if (!/^\d{1,9}$/.test(seed ?? "")) throw new UsageError("the seed of a diagram must have one to nine digits");
  return moves(Number(seed));
};
