import type { TraceEvent } from "../model/index.ts";
import { type Prepared, prepare, type RunResult, UsageError } from "../simulate/index.ts";
import type { Frame, PerformedLesson } from "./frame.ts";
import { layOutFigure } from "./lay-out-figure.ts";
import type { Lesson, LessonRun, LessonStep } from "./lesson.ts";
import { linkCaption } from "./link-caption.ts";
import type { Move } from "./moves.ts";
import { runMoves } from "./run-script.ts";

/** The rules that a known bug of the lesson's scenario changes, by the bug's name. */
export type RulesOfBug = (name: string) => object;

/** The checker decides. A lesson only says what it expects, and fails if it is wrong. */
const verdictOf = ({ property }: Lesson, { verdict }: LessonStep, result: RunResult): Frame["verdict"] => {
  const isViolated = result.violations.some((one) => one.property === property.id);
  if (isViolated !== (verdict === "violated"))
    throw new UsageError(`${property.id} is ${isViolated ? "" : "not "}violated here: correct the step's verdict`);
  if (verdict === undefined) return undefined;
  if (isViolated) return { outcome: verdict, sentence: `The checker found a violation of “${property.name}”.` };
  if ((result.exercised.get(property.id) ?? 0) === 0)
    throw new UsageError(`${property.id} was never checked up to here: remove the step's verdict`);
  return { outcome: verdict, sentence: `In this run the checker found no violation of “${property.name}”.` };
};

const handlerOf = ({ handlers }: Lesson, events: readonly TraceEvent[]): Frame["handler"] => {
  const last = events.findLast((event) => handlers.some((handler) => handler.handles(event)));
  const handler = last && handlers.find((one) => one.handles(last));
  return handler && { file: handler.file, anchor: handler.anchor };
};

const movesOf = (steps: readonly LessonStep[]): readonly Move[] => steps.flatMap(({ moves }) => moves);

const inStep = <Result>({ id }: Lesson, { title }: LessonStep, action: () => Result): Result => {
  try {
    return action();
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`lesson ${id}, step "${title}": ${error.message}`) : error;
  }
};

/** Each step is a run of its own from the start, so its state and verdict know nothing of later steps. */
const framesOf = (lesson: Lesson, { steps, action, bug }: LessonRun, prepared: Prepared): readonly Frame[] => {
  const { picture, property } = lesson;
  const runs = steps.map((step, at) =>
    inStep(lesson, step, () => runMoves(prepared, movesOf(steps.slice(0, at + 1)), property.id)),
  );
  const views = runs.map(({ snapshot }) => picture.views(snapshot));
  const arriving = new Set(runs.at(-1)?.snapshot.events.flatMap((one) => (one.kind === "deliver" ? one.cause! : [])));
  const lanes = picture.lanes ?? prepared.setup.processes.map(({ name }) => name);
  return steps.map((step, at) =>
    inStep(lesson, step, (): Frame => {
      const { result, snapshot, eventsByMove } = runs[at]!;
      const { events, atFault } = snapshot;
      const moves = movesOf(steps.slice(0, at + 1));
      const run = {
        lanes,
        moves,
        firstMove: moves.length - step.moves.length,
        events,
        eventsByMove,
        arriving,
        atFault,
      };
      return {
        part: step.part,
        title: step.title,
        ...linkCaption(step.caption, layOutFigure(picture, run)),
        action: at === 0 ? action : undefined,
        bug,
        question: step.question,
        views: views[at]!,
        viewsBefore: views[at - 1] ?? views[at]!,
        verdict: verdictOf(lesson, step, result),
        handler: handlerOf(lesson, events),
      };
    }),
  );
};

/** Runs a lesson. Throws `UsageError` if a move is impossible, or if the words disagree with the run. */
export const performLesson = (lesson: Lesson, rulesOf: RulesOfBug): PerformedLesson => {
  const { id, number, title, problem, rule, scenario, parameters, picture } = lesson;
  const frames = lesson.runs.flatMap((run) =>
    framesOf(lesson, run, prepare(scenario, parameters, {}, run.bug === undefined ? {} : { rules: rulesOf(run.bug) })),
  );
  return { id, number, title, problem, rule, scenario: scenario.id, legend: picture.legend, frames };
};
