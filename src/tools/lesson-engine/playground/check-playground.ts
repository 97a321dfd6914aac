import { type Blueprint, blueprintOf } from "../../../model/contract/stack.ts";
import { childPath } from "../../../model/runtime/program.ts";
import { UsageError } from "../../simulator/index.ts";
import { checkOneOf, checkShape, placedError, refuseUnless, type Shape } from "../check-shape.ts";
import { checkSetting } from "../validate-lesson.ts";
import { type Arena, arenaOf, isValueOf, type Venue } from "./arena.ts";
import type { Clip, Session } from "./clip.ts";
import { demonstrate, playOn } from "./demonstrate.ts";
import { playClip } from "./play-clip.ts";
import { isMessageVerb } from "./players.ts";
import {
  type Ban,
  type Deed,
  type Goal,
  laneVerbs,
  messageVerbs,
  type Playground,
  type PlaygroundRun,
  type Setting,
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
  recap: "function?",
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

const fieldsOf = ({ kind }: Deed): readonly string[] => {
  if (kind === "wait" || kind === "move") return [kind === "wait" ? "until" : "move"];
  if (isMessageVerb(kind)) return ["from", "to", "message", "isForAll", ...(kind === "lie" ? ["text"] : [])];
  return kind === "request" || kind === "time out" ? ["at", "text"] : ["at"];
};

const checkDeeds = (deeds: readonly Deed[], place: string): void => {
  for (const deed of deeds) {
    checkOneOf(deed.kind ?? "", [...verbs, "wait", "move"], "the kind of a deed", place);
    for (const field of Object.keys(deed).filter((one) => one !== "kind"))
      checkOneOf(field, [...fieldsOf(deed), "says"], `the field "${field}" of a deed "${deed.kind}"`, place);
  }
};

/** The names of a stack's timers. `[]` stands for any member of a family. */
const timersIn = (one: Blueprint, path = ""): readonly string[] => {
  if (one.kind === "network") return [];
  if (one.kind !== "module") return one.kind === "many" ? timersIn(one.template, `${path}[]`) : timersIn(one.one, path);
  const own = Object.keys(one.module.upon["timer"] ?? {}).map((name) => childPath(path, name));
  return [...own, ...Object.entries(one.below).flatMap(([port, below]) => timersIn(below, childPath(path, port)))];
};

const checkTimers = ({ run: { timers = [] }, prepared }: Arena, place: string): void => {
  const known = [...new Set(prepared.setup.processes.flatMap(({ stack }) => timersIn(blueprintOf(stack))))];
  for (const timer of timers) {
    checkShape(timer, timerShape, `${place}, timer`);
    checkOneOf(timer.name.replace(/\[\d+\]/g, "[]"), known, `the timer "${timer.name}"`, place);
  }
};

/** Only a safety property is ever violated in a playground, and only a liveness property is ever pending. */
const checkProperties = ({ goal, properties, prepared }: Arena, place: string): void => {
  for (const property of properties) checkSetting({ property }, place);
  const kindOf = (wanted: string | undefined) => prepared.setup.properties.find(({ id }) => id === wanted)?.kind;
  refuseUnless(kindOf(goal?.breaks) !== "liveness", place, "breaks names a liveness property: use blocks");
  refuseUnless(
    (kindOf(goal?.blocks) ?? "liveness") === "liveness",
    place,
    "blocks names a safety property: use breaks",
  );
};

const start = (venue: Venue, session: Session, place: string): Clip => {
  const clip = playClip(venue, session, session.actions[0]?.atUs ?? 0, true);
  refuseUnless(clip.limit === "", place, clip.limit);
  return clip;
};

/** Makes each request that is possible at the start, each in a run of its own. */
const pressButtons = (venue: Venue, session: Session, { beats, untilUs }: Clip, place: string): void => {
  for (const { verb, target, option, text, whyNot } of beats[0]!.lanes.flatMap(({ offers }) => offers))
    if (verb === "request" && whyNot === "")
      start(venue, { ...session, actions: [{ verb, target, option, atUs: untilUs + 1 }] }, `${place}, "${text}"`);
};

const checkSolution = (venue: Venue, { id, isImpossible }: Goal, place: string): void => {
  const { session, untilUs } = demonstrate(venue, id);
  if (!isImpossible) return;
  const { judgement } = playOn(venue, session, playClip(venue, session, untilUs, true));
  refuseUnless(!judgement.isReached, place, "it is called impossible, but its solution reaches it");
};

/** Checks the run of free play or of a goal, and starts it. */
const checkRun = (venue: Venue, goal: Goal | undefined, place: string, values: Session["values"] = {}): void => {
  const session = { goal: goal?.id, values, seed: goalSeed, actions: [] };
  const arena = arenaOf(venue, session);
  const { run, board, bans, opening } = arena;
  checkShape(run, runShape, `${place}, run`);
  checkSetting(run, `${place}, run`);
  checkDeeds([...opening, ...(goal?.solution?.deeds ?? [])], place);
  const { requests = [], timers = [], clients = [] } = run;
  for (const { move: _move, ...request } of requests)
    checkShape(request, { text: "string", at: "string", to: "string?", whyNot: "function?" }, `${place}, request`);
  checkTimers(arena, place);
  checkProperties(arena, place);
  for (const ban of bans) checkShape(ban, banShape, `${place}, ban`);
  for (const verb of bans.flatMap((ban) => ban.verbs)) checkOneOf(verb, verbs, "a verb", place);
  const receivers = requests.flatMap(({ to = [] }) => to);
  for (const lane of [...[...requests, ...timers, ...bans].flatMap(({ at = [] }) => at), ...receivers, ...clients])
    checkOneOf(lane, board.lanes, `the lane "${lane}"`, place);
  const clip = start(venue, session, place);
  refuseUnless(!clip.judgement.isReached, place, "it is reached before the student has done anything");
  pressButtons(venue, session, clip, place);
  if (goal?.solution !== undefined) checkSolution(venue, goal, place);
};

const checkRange = (setting: Setting, all: readonly Setting[], place: string): void => {
  refuseUnless(all.find(({ name }) => name === setting.name) === setting, place, "its name must be unique");
  if (setting.kind === "choice")
    refuseUnless(
      setting.options.length > 0 &&
        setting.options.every((one, at, all) => typeof one === "string" && all.indexOf(one) === at),
      place,
      "it needs at least one option, and its options must be different strings",
    );
  if (setting.kind !== "slider") return;
  refuseUnless(isValueOf(setting, setting.initial), place, "initial must be one of its steps from min to max");
  refuseUnless(isValueOf(setting, setting.max), place, "max must be a whole number of steps above min");
  const sliders = all.flatMap(({ kind, name }) => (kind === "slider" ? name : []));
  checkOneOf(setting.atMost, sliders, "atMost", place);
};

/** The values other than the initial one with which the run must start too. */
const otherValuesOf = (setting: Setting): readonly Session["values"][string][] =>
  setting.kind === "rule" ? [false] : setting.kind === "choice" ? setting.options.slice(1) : [setting.min, setting.max];

const within = (place: string, check: () => void): void => {
  try {
    check();
  } catch (error) {
    const isPlaced = (error as { readonly place?: string } | null)?.place?.startsWith(place) === true;
    throw error instanceof UsageError && !isPlaced ? placedError(place, error.message) : error;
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
    checkRange(setting, settings, `${place}, setting ${setting.name}`);
  }
  const names = settings.map(({ name }) => name);
  within(place, () => checkRun(venue, undefined, place));
  for (const setting of settings)
    for (const value of otherValuesOf(setting)) {
      const here = `${place}, with ${setting.name} = ${value}`;
      within(here, () => checkRun(venue, undefined, here, { [setting.name]: value }));
    }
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
