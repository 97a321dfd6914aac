import type { Parameters } from "../../../../tools/checkers/index.ts";
import { arenaOf, isValueOf, type Venue } from "../../../../tools/lesson-engine/playground/arena.ts";
import { driveRun } from "../../../../tools/lesson-engine/playground/drive-run.ts";
import { judgeRun } from "../../../../tools/lesson-engine/playground/judge-run.ts";
import { DeedPlayer } from "../../../../tools/lesson-engine/playground/players.ts";
import type { Deed, Goal, Setting } from "../../../../tools/lesson-engine/playground/playground.ts";
import { goalSeed } from "../../../../tools/lesson-engine/playground/session-link.ts";
import { lineOf, viewLines } from "./shown-text.ts";

const solutionInstantsMax = 400;
/** How much longer than the solution another attempt may run. */
const extraInstants = 20;

const attempt = (venue: Venue, goal: Goal, values: Parameters, deeds: readonly Deed[], instantsMax: number) => {
  const arena = arenaOf(venue, { goal: goal.id, values, seed: goalSeed });
  const player = new DeedPlayer(deeds, false);
  const advice = new Set<string>();
  let instants = 0;
  const { run } = driveRun(arena, player, {
    after: ({ run: sofar, nextUs }) => {
      if (judgeRun(sofar).isReached) return undefined;
      advice.add(goal.coach?.(sofar.snapshot, arena.values).trim() ?? "");
      return (goal.isImpossible && player.isDone) || ++instants >= instantsMax ? undefined : nextUs;
    },
  });
  const { isReached, properties } = judgeRun(run);
  const outcome = isReached
    ? `WON at ${lineOf(run.snapshot.nowMs)} ms`
    : instants < instantsMax
      ? "not won"
      : "not won in time";
  return { arena, snapshot: run.snapshot, instants, outcome, properties, advice: [...advice].filter(Boolean) };
};

const neighboursOf = (setting: Setting, value: Parameters[string]): readonly Parameters[string][] => {
  if (setting.kind === "rule") return [!value];
  if (setting.kind === "choice") return setting.options.filter((option) => option !== value);
  const steps = [-1, 1].map((sign) => Number((Number(value) + sign * (setting.step ?? 1)).toFixed(6)));
  return steps.filter((one) => isValueOf(setting, one));
};

/** The state in which an attempt ends. */
const endLines = ({ arena, snapshot, properties }: ReturnType<typeof attempt>): readonly string[] => [
  ...properties.map(({ name, outcome }) => `${outcome}: ${name}`),
  arena.board.lanes
    .map((name, lane) => ({
      name,
      cells: [arena.run.face?.(lane, snapshot) ?? [], arena.run.strip?.(lane, snapshot) ?? []].flat(),
    }))
    .flatMap((row) => (row.cells.length === 0 ? [] : lineOf(row)))
    .join(" | "),
  ...viewLines(arena.views(snapshot)),
];

/**
 * The outcome of a goal's solution, and of the attempts next to it: one setting is a step off, or one move is left out.
 * Some of these win too, since a goal may have many solutions. Each advice appears only once.
 */
export const nearMissesText = (venue: Venue, goal: Goal): string => {
  const { settings = {}, deeds } = goal.solution!;
  const solved = attempt(venue, goal, settings, deeds, solutionInstantsMax);
  const given = new Set<string>();
  const linesOf = (name: string, { outcome, advice }: typeof solved): readonly string[] => [
    `${name}: ${outcome}`,
    ...advice
      .filter((text) => !given.has(text) && given.add(text))
      .slice(-4)
      .map((text) => `  coach: ${text}`),
  ];
  const tried = (name: string, values: Parameters, moves: readonly Deed[]): readonly string[] =>
    linesOf(name, attempt(venue, goal, { ...settings, ...values }, moves, solved.instants + extraInstants));
  const unlocked = (venue.playground.settings ?? []).filter(({ name }) => goal.unlocks?.includes(name));
  const moves = deeds.flatMap(({ kind }, at) => (kind === "wait" ? [] : at));
  const lines = [
    `${goal.id}${goal.isImpossible ? " (impossible)" : ""}: ${goal.text}`,
    ...linesOf(["the solution", ...Object.entries(settings).map((one) => one.join(" = "))].join(", "), solved),
    ...endLines(solved).filter(Boolean),
    ...unlocked.flatMap((setting) =>
      neighboursOf(setting, solved.arena.values[setting.name]!).flatMap((value) =>
        tried(`with ${setting.name} = ${value}`, { [setting.name]: value }, deeds),
      ),
    ),
    ...(goal.isImpossible ? [] : moves).flatMap((at) =>
      tried(`without move ${at + 1} (${deeds[at]!.kind})`, {}, deeds.toSpliced(at, 1)),
    ),
  ];
  return `${lines.join("\n  ")}\n`;
};
