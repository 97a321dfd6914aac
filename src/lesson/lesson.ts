/*
 * A lesson is a script for a real protocol, with words. It says what happens next, and how to name messages and state.
 * Everything in its pictures comes from the run.
 */
import type { Parameters } from "../check/index.ts";
import type { EventId, NodeId, TraceEvent } from "../model/index.ts";
import type { AnyScenario } from "../simulate/index.ts";
import type { Move } from "./moves.ts";
import type { StateView, Tone } from "./state-views.ts";

/** The parts of every lesson, in their order. */
export const lessonParts = ["watch", "break", "why", "fix"] as const;

export type LessonPart = (typeof lessonParts)[number];

/** A question that the student answers before the run goes on. */
export interface Question {
  readonly text: string;
  /** Exactly one is right. `reply` says why, or why not. */
  readonly options: readonly { readonly text: string; readonly reply: string; readonly isRight?: true }[];
}

/** One picture with its words. */
export interface LessonStep {
  readonly part: LessonPart;
  readonly title: string;
  /**
   * Brackets name an event of this step by its label: `[prepare(3)]`, `[lost prepare(3)]`, `[delayed prepare(3)]`.
   * `[^prepare(3)]` names one of an earlier step. The run must have each of them.
   */
  readonly caption: string;
  readonly moves: readonly Move[];
  /** The name of the handler that the step is about. It must run in this step. */
  readonly handler: string;
  readonly question?: Question;
  /** What the checker must say about the lesson's property after this step. The page then shows it. */
  readonly verdict?: "holds" | "violated";
}

/** One run from the start, with or without a known bug. */
export interface LessonRun {
  /** The text of the button that starts it, such as "Break it: ignore the promises". The first run needs none. */
  readonly action?: string;
  /** The name of a known bug of the scenario. */
  readonly bug?: string;
  readonly steps: readonly LessonStep[];
}

/** How a message is drawn. Lanes default to the ids of sender and receiver. */
export interface MessageLabel {
  readonly text: string;
  readonly tone: Tone;
  readonly from?: number;
  readonly to?: number;
}

/** How an event at one process is drawn. */
export interface EventLabel {
  readonly text: string;
  readonly tone: Tone;
  /** A short text inside the dot, such as a timestamp. */
  readonly stamp?: string;
  /** A second line, such as a calculation. Captions name the event without it. */
  readonly detail?: string;
  readonly lane?: number;
}

/** A run up to the end of a step. */
export interface Snapshot {
  readonly events: readonly TraceEvent[];
  /** The events that the checker names in a violation of the lesson's property. */
  readonly atFault: ReadonlySet<EventId>;
  state<State>(node: NodeId, module: string): State;
  record<Value>(node: NodeId, module: string, name: string): Value | undefined;
  entries<Entry>(node: NodeId, module: string, name: string): readonly Entry[];
}

/** How a lesson draws its runs. */
export interface Picture {
  /** Default: the names of the processes. */
  readonly lanes?: readonly string[];
  /** How to read the labels, and what is not drawn. */
  readonly legend: string;
  /** Null leaves the message out. */
  message(send: TraceEvent): MessageLabel | null;
  /** Null leaves the event out. `before` are the earlier events of the run. */
  event(event: TraceEvent, before: readonly TraceEvent[]): EventLabel | null;
  views(snapshot: Snapshot): readonly StateView[];
}

/** A block of the protocol's source, and the events that run it. */
export interface Handler {
  /** From the root of the repository. */
  readonly file: string;
  /** A text that stands in the block's first line, and in no other line of the file. */
  readonly anchor: string;
  handles(event: TraceEvent): boolean;
}

export interface Lesson {
  /** Its name in links and commands, such as `paxos`. */
  readonly id: string;
  /** Its place in the course. */
  readonly number: number;
  readonly title: string;
  /** The problem, in two sentences. */
  readonly problem: string;
  /** What to remember. */
  readonly rule: string;
  /** Further words by which students look for it. */
  readonly keywords: readonly string[];
  readonly scenario: AnyScenario;
  readonly parameters?: Parameters;
  /** The property that the lesson breaks: its id in the scenario, and a short sentence that states it. */
  readonly property: { readonly id: string; readonly name: string };
  readonly picture: Picture;
  readonly handlers: { readonly [name: string]: Handler };
  readonly runs: readonly LessonRun[];
}
