import { UsageError } from "../../simulator/index.ts";
import { arenaOf, type Venue } from "./arena.ts";
import type { Clip, Demonstration, Session } from "./clip.ts";
import { driveRun } from "./drive-run.ts";
import { judgeRun } from "./judge-run.ts";
import { playClip, playUnseen } from "./play-clip.ts";
import { DeedPlayer } from "./players.ts";
import { goalSeed } from "./session-link.ts";

/** How long a run may go on by itself after the last deed of a solution. */
const clipsMax = 40;

/** Lets a run go on from a clip, until it reaches its goal, comes to rest or has gone on for long. */
export const playOn = (venue: Venue, session: Session, from: Clip): Clip => {
  let clip = from;
  const goesOn = (): boolean => !clip.judgement.isReached && !clip.isAtRest && clip.limit === "";
  for (let clips = 0; clips < clipsMax && goesOn(); clips++) clip = playUnseen(venue, session, clip.untilUs);
  return clip;
};

/**
 * Turns the solution of a goal into a student's actions. Throws `UsageError` unless they reach the goal. The
 * attempt at an impossible goal ends with its last deed.
 */
export const demonstrate = (venue: Venue, id: string): Demonstration => {
  const { solution, isImpossible = false } = venue.playground.goals.find((goal) => goal.id === id) ?? {};
  if (solution === undefined) throw new UsageError(`the goal "${id}" has no solution`);
  const start = { goal: id, values: solution.settings ?? {}, seed: goalSeed };
  const player = new DeedPlayer(solution.deeds, false);
  // As in the page, the run ends at the first instant at which the goal is reached.
  let isReached = false;
  const { run, chronicle } = driveRun(arenaOf(venue, start), player, {
    after: (instant) => {
      isReached = judgeRun(instant.run).isReached;
      return player.isDone || isReached ? undefined : instant.nextUs;
    },
  });
  if (!player.isDone && !isReached) throw player.stuck(chronicle);
  const session = { ...start, actions: player.actions };
  const last = playClip(venue, session, run.agenda.now, true);
  const clip = isImpossible ? last : playOn(venue, session, last);
  if (!isImpossible && !clip.judgement.isReached) {
    const story = clip.lines.slice(-8).map(({ text }) => text);
    throw new UsageError(`the solution misses its goal. It ends: ${story.join(" ")}`);
  }
  return { session, captions: player.captions, untilUs: clip.untilUs };
};
