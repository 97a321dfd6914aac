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

/** A bug may break other properties on the way to the lesson's. No run may throw. */
const refuseOtherFailures = ({ setup }: Prepared, { violations }: RunResult, mayViolate: boolean): void => {
  const isStated = (id: string): boolean => setup.properties.some((one) => one.id === id);
  const failure = violations.find(({ property }) => !mayViolate || !isStated(property));
  if (failure !== undefined) throw new UsageError(`the run fails (${failure.property}): ${failure.clause}`);
};

/** The checker decides. A lesson only says what it expects, and fails if it is wrong. */
const verdictOf = (
  { property }: Lesson,
  { verdict }: LessonStep,
  { setup }: Prepared,
  result: RunResult,
): Frame["verdict"] => {
  // A script ends where its author stops, so it cannot show that something happens eventually.
  if (verdict === "holds" && setup.properties.find(({ id }) => id === property.id)?.kind !== "safety")
    throw new UsageError(
      `${property.id} is not a safety property of the scenario, so no scripted run shows that it holds`,
    );
  const isViolated = result.violations.some((one) => one.property === property.id);
  if (isViolated !== (verdict === "violated"))
    throw new UsageError(`${property.id} is ${isViolated ? "" : "not "}violated here: correct the step's verdict`);
  if (verdict === undefined) return undefined;
  if (isViolated) return { outcome: verdict, sentence: `The checker found a violation of “${property.name}”.` };
  if ((result.exercised.get(property.id) ?? 0) === 0)
    throw new UsageError(`${property.id} was never checked up to here: remove the step's verdict`);
  return { outcome: verdict, sentence: `In this run the checker found no violation of “${property.name}”.` };
};

const handlerOf = (
  { handlers }: Lesson,
  { handler: name }: LessonStep,
  events: readonly TraceEvent[],
): Frame["handler"] => {
  const handler = Object.hasOwn(handlers, name) ? handlers[name] : undefined;
  if (handler === undefined || !events.some((event) => handler.handles(event)))
    throw new UsageError(`no handler "${name}" ran in this step: name one that did`);
  return { file: handler.file, anchor: handler.anchor };
};

const movesOf = (steps: readonly LessonStep[]): readonly Move[] => steps.flatMap(({ moves }) => moves);

const inStep = <Result>({ id }: Lesson, { title }: LessonStep, action: () => Result): Result => {
  try {
    return action();
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`lesson ${id}, step "${title}": ${error.message}`) : error;
  }
};

/** Each step is a run of its own from the start, so its picture and verdict know nothing of later steps. */
const framesOf = (lesson: Lesson, { steps, action, bug }: LessonRun, prepared: Prepared): readonly Frame[] => {
  const { picture, property } = lesson;
  const lanes = picture.lanes ?? prepared.setup.processes.map(({ name }) => name);
  let views = picture.views(runMoves(prepared, [], property.id).snapshot);
  return steps.map((step, at) =>
    inStep(lesson, step, (): Frame => {
      const moves = movesOf(steps.slice(0, at + 1));
      const firstMove = moves.length - step.moves.length;
      const run = runMoves(prepared, moves, property.id);
      refuseOtherFailures(
        prepared,
        run.result,
        step.verdict === "violated" || (bug !== undefined && step.verdict === undefined),
      );
      const viewsBefore = views;
      views = picture.views(run.snapshot);
      // A step without moves looks back at the run so far.
      const events = run.effects.slice(step.moves.length === 0 ? 0 : firstMove).flatMap((effect) => effect.events);
      return {
        part: step.part,
        title: step.title,
        ...linkCaption(step.caption, { lanes, ...layOutFigure(picture, run, moves, firstMove) }),
        action: at === 0 ? action : undefined,
        bug,
        question: step.question,
        views,
        viewsBefore,
        verdict: verdictOf(lesson, step, prepared, run.result),
        handler: handlerOf(lesson, step, events),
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
  const legend = `Time goes down. ${picture.legend} A dashed message is on its way, and × marks a lost one.`;
  return { id, number, title, problem, rule, scenario: scenario.id, legend, frames };
};
