/*
 * Users' files are loaded without a type check, so this module must report a missing or misspelt field with a clear
 * message.
 */
import type { KnownOptions } from "../model/arguments/unknown-options.ts";
import { nearest } from "../model/text/nearest.ts";
import { UsageError } from "../simulate/index.ts";
import { type Game, type Lesson, type LessonRun, type LessonStep, lessonParts, type Picture } from "./lesson.ts";

/** The type of each field. A question mark makes it optional. */
type Shape<Of> = { readonly [Name in keyof KnownOptions<Of>]: string };

const lessonShape: Shape<Lesson> = {
  id: "string",
  number: "number",
  title: "string",
  problem: "string",
  rule: "string",
  keywords: "array?",
  scenario: "object",
  parameters: "object?",
  model: "object?",
  property: "object",
  picture: "object?",
  handlers: "object?",
  runs: "array",
};
const runShape: Shape<LessonRun> = {
  action: "string?",
  bug: "string?",
  condition: "string?",
  scenario: "object?",
  parameters: "object?",
  model: "object?",
  decisions: "array?",
  property: "object?",
  picture: "object?",
  steps: "array",
};
const stepShape: Shape<LessonStep> = {
  part: "string",
  title: "string",
  caption: "string",
  moves: "array",
  handler: "string?",
  question: "object?",
  game: "object?",
  verdict: "string?",
  property: "object?",
};
const pictureShape: Shape<Picture> = {
  lanes: "array?",
  legend: "string?",
  message: "function?",
  event: "function?",
  role: "function?",
  time: "function?",
  msPerRow: "number?",
  instant: "function?",
  views: "function?",
};
const gameShape: Shape<Game> = {
  turn: "function",
  goal: "string",
  won: "string",
  lost: "string",
  solution: "array",
  judge: "function?",
  views: "function?",
};
const propertyShape = { id: "string", name: "string" };
const moveKinds: readonly unknown[] = ["inputs", "loss", "decisions", "drain", "summary"];
const outcomes = ["holds", "violated", "pending"];
const stepsMax = 200;

const typeOf = (value: unknown): string => (Array.isArray(value) ? "array" : value === null ? "null" : typeof value);

const refuseUnless = (isRight: boolean, place: string, sentence: string): void => {
  if (!isRight) throw new UsageError(`${place}: ${sentence}`);
};

const checkShape = (value: unknown, shape: { readonly [name: string]: string }, place: string): void => {
  refuseUnless(typeOf(value) === "object", place, `it must be an object, not ${typeOf(value)}`);
  const [fields, names] = [value as { readonly [name: string]: unknown }, Object.keys(shape)];
  for (const name of Object.keys(fields).filter((one) => !names.includes(one)))
    refuseUnless(false, place, `the field "${name}" is unknown. Use ${nearest(name, names) ?? names.join(", ")}`);
  for (const [name, type] of Object.entries(shape)) {
    const [wanted, actual] = [type.replace("?", ""), typeOf(fields[name])];
    const isRight = actual === wanted || (actual === "undefined" && type.endsWith("?"));
    refuseUnless(isRight, place, `the field "${name}" must be of the type ${wanted}, not ${actual}`);
  }
};

const checkOneOf = (value: string | undefined, allowed: readonly string[], name: string, place: string): void =>
  refuseUnless(value === undefined || allowed.includes(value), place, `${name} must be one of ${allowed.join(", ")}`);

const checkStep = (step: LessonStep, isLast: boolean, place: string): void => {
  checkShape(step, stepShape, place);
  const { part, verdict, moves, question, game, property } = step;
  checkOneOf(part, lessonParts, "part", place);
  checkOneOf(verdict, outcomes, "verdict", place);
  const isMove = (move: unknown): boolean => moveKinds.includes(Object(move).kind);
  refuseUnless(moves.every(isMove), place, "each move must be the result of a function such as `calls` or `arrives`");
  if (property !== undefined) checkShape(property, propertyShape, `${place}, property`);
  refuseUnless(
    property === undefined || (verdict ?? game) !== undefined,
    place,
    "its property needs a verdict or a game",
  );
  if (question !== undefined) {
    checkShape(question, { text: "string", options: "array" }, `${place}, question`);
    for (const option of question.options)
      checkShape(option, { text: "string", reply: "string", isRight: "boolean?" }, `${place}, option`);
    const right = question.options.filter(({ isRight }) => isRight === true);
    refuseUnless(right.length === 1, place, "exactly one option of the question needs `isRight: true`");
  }
  if (game === undefined) return;
  checkShape(game, gameShape, `${place}, game`);
  checkOneOf(game.goal, outcomes, "the goal of the game", place);
  refuseUnless(verdict === undefined, place, "a game gets its verdict at its end: remove the step's verdict");
  refuseUnless(isLast, place, "only the last step of a run may have a game");
};

const refuseFailedLookUp = (setting: Lesson | LessonRun, place: string): void =>
  refuseUnless(
    !("scenario" in setting) || setting.scenario !== undefined,
    place,
    "its scenario was not found: `quorate lab` lists the ids",
  );

const checkSetting = ({ scenario, property, picture }: Lesson | LessonRun, place: string): void => {
  const isScenario = scenario === undefined || typeof scenario.setup === "function";
  refuseUnless(isScenario, place, "the scenario must come from `scenario({ … })` or `findScenario(id)`");
  if (property !== undefined) checkShape(property, propertyShape, `${place}, property`);
  if (picture !== undefined) checkShape(picture, pictureShape, `${place}, picture`);
  refuseUnless((picture?.msPerRow ?? 1) >= 1, `${place}, picture`, "msPerRow must be at least 1");
};

/** Throws `UsageError` unless a value has the form of a lesson. */
export const validateLesson = (lesson: Lesson): void => {
  const place = `lesson ${typeof lesson.id === "string" ? lesson.id : "without an id"}`;
  refuseFailedLookUp(lesson, place);
  checkShape(lesson, lessonShape, place);
  const isId = /^[a-z][a-z\d-]{0,39}$/.test(lesson.id);
  refuseUnless(
    isId,
    place,
    "the id must start with a letter, and have at most 40 lower-case letters, digits or hyphens",
  );
  checkSetting(lesson, place);
  for (const [name, handler] of Object.entries(lesson.handlers ?? {}))
    checkShape(handler, { file: "string", anchor: "string", handles: "function" }, `${place}, handler ${name}`);
  refuseUnless(lesson.runs.length > 0, place, "it needs at least one run");
  let number = 0;
  for (const [at, run] of lesson.runs.entries()) {
    refuseFailedLookUp(Object(run), `${place}, run ${at + 1}`);
    checkShape(run, runShape, `${place}, run ${at + 1}`);
    checkSetting(run, `${place}, run ${at + 1}`);
    refuseUnless(run.steps.length > 0, `${place}, run ${at + 1}`, "it needs at least one step");
    for (const [index, step] of run.steps.entries())
      checkStep(step, index === run.steps.length - 1, `${place}, step ${++number}`);
  }
  refuseUnless(number <= stepsMax, place, `it has more than ${stepsMax} steps: split it`);
};
