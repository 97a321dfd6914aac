import { UsageError } from "../../simulate/index.ts";
import { checkOneOf, checkShape, refuseUnless, type Shape } from "../check-shape.ts";
import { checkSetting } from "../validate-lesson.ts";
import { arenaOf, type Venue } from "./arena.ts";
import { demonstrate } from "./demonstrate.ts";
import { playClip } from "./play-clip.ts";
import {
  type Ban,
  type Deed,
  type Goal,
  laneVerbs,
  messageVerbs,
  type Playground,
  type PlaygroundRun,
  type ShownTimer,
} from "./playground.ts";
import { goalSeed } from "./session-link.ts";

const playgroundShape: Shape<Playground> = {
  caption: "string",
  view: "string?",
  isLive: "boolean?",
  settings: "array?",
  run: "function",
  goals: "array",
};
const goalShape: Shape<Goal> = {
  id: "string",
  title: "string",
  text: "string",
  hint: "string",
  moral: "string",
  settings: "object?",
  unlocks: "array?",
  bans: "array?",
  opening: "array?",
  isPaused: "boolean?",
  breaks: "string?",
  blocks: "string?",
  isAtRest: "boolean?",
  reached: "function?",
  coach: "function?",
  isImpossible: "boolean?",
  solution: "object?",
};
const runShape: Shape<PlaygroundRun> = {
  scenario: "object?",
  parameters: "object?",
  model: "object?",
  decisions: "array?",
  picture: "object?",
  properties: "array?",
  requests: "array?",
  timers: "array?",
  lies: "function?",
  bans: "array?",
  delayMs: "function?",
  msPerSecond: "number?",
  timeoutSpread: "number?",
  face: "function?",
  strip: "function?",
  details: "function?",
  clients: "array?",
  opening: "array?",
};
const timerShape: Shape<ShownTimer> = { name: "string", text: "string", at: "array?", isManual: "boolean?" };
const banShape: Shape<Ban> = { verbs: "array", at: "array?", reason: "string" };
const named = { kind: "string", name: "string", text: "string" };
const settingShapes = {
  slider: {
    ...named,
    min: "number",
    max: "number",
    step: "number?",
    initial: "number",
    unit: "string?",
    atMost: "string?",
    isLive: "boolean?",
  },
  choice: { ...named, options: "array" },
  rule: { ...named, bug: "string?" },
};
const verbs = [...messageVerbs, ...laneVerbs];
const deedFields = ["kind", "says", "message", "from", "to", "isForAll", "text", "at", "until", "move"];

const checkDeeds = (deeds: readonly Deed[], place: string): void => {
  for (const deed of deeds) {
    checkOneOf(deed.kind ?? "", [...verbs, "wait", "move"], "the kind of a deed", place);
    for (const field of Object.keys(deed)) checkOneOf(field, deedFields, `the field "${field}" of a deed`, place);
  }
};

/** Checks the run of free play or of a goal, and starts it. */
const checkRun = (venue: Venue, goal: Goal | undefined, place: string): void => {
  const session = { goal: goal?.id, values: {}, seed: goalSeed, actions: [] };
  const { run, board, bans, opening } = arenaOf(venue, session);
  checkShape(run, runShape, `${place}, run`);
  checkSetting(run, `${place}, run`);
  checkDeeds([...opening, ...(goal?.solution?.deeds ?? [])], place);
  const { requests = [], timers = [], clients = [] } = run;
  for (const { move: _move, ...request } of requests)
    checkShape(request, { text: "string", at: "string", whyNot: "function?" }, `${place}, request`);
  for (const timer of timers) checkShape(timer, timerShape, `${place}, timer`);
  for (const ban of bans) checkShape(ban, banShape, `${place}, ban`);
  for (const verb of bans.flatMap((ban) => ban.verbs)) checkOneOf(verb, verbs, "a verb", place);
  for (const lane of [...[...requests, ...timers, ...bans].flatMap(({ at = [] }) => at), ...clients])
    checkOneOf(lane, board.lanes, `the lane "${lane}"`, place);
  const { judgement, limit } = playClip(venue, session, 0, true);
  refuseUnless(limit === "", place, limit);
  refuseUnless(!judgement.isReached, place, "it is reached before the student has done anything");
  if (goal?.solution !== undefined) demonstrate(venue, goal.id);
};

const within = (place: string, check: () => void): void => {
  try {
    check();
  } catch (error) {
    const isUnplaced = error instanceof UsageError && !error.message.startsWith(place);
    throw isUnplaced ? new UsageError(`${place}: ${error.message}`) : error;
  }
};

/** Throws `UsageError` if a playground is malformed, if one of its runs can't start, or if a solution fails. */
export const checkPlayground = (venue: Venue): void => {
  const place = `lesson ${venue.lesson.id}, playground`;
  checkShape(venue.playground, playgroundShape, place);
  const { view, settings = [], goals } = venue.playground;
  checkOneOf(view, ["ring", "diagram"], "view", place);
  for (const setting of settings) {
    checkOneOf(setting.kind ?? "", Object.keys(settingShapes), "the kind of a setting", place);
    checkShape(setting, settingShapes[setting.kind], `${place}, setting`);
  }
  const names = settings.map(({ name }) => name);
  within(place, () => checkRun(venue, undefined, place));
  for (const goal of goals) {
    const here = `${place}, goal ${goal.id}`;
    checkShape(goal, goalShape, here);
    const isId = /^[a-z\d-]{1,40}$/.test(goal.id) && goals.find(({ id }) => id === goal.id) === goal;
    refuseUnless(isId, here, "its id must be unique, and have at most 40 lower-case letters, digits or hyphens");
    for (const name of goal.unlocks ?? []) checkOneOf(name, names, `the unlocked setting "${name}"`, here);
    if (goal.solution !== undefined) checkShape(goal.solution, { settings: "object?", deeds: "array" }, here);
    within(here, () => checkRun(venue, goal, here));
  }
};
