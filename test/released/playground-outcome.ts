import { createHash } from "node:crypto";
import { playgroundOf } from "../../src/course/lab/syllabus/show-lesson.ts";
import type { Lesson } from "../../src/tools/lesson-engine/index.ts";
import { demonstrate } from "../../src/tools/lesson-engine/playground/demonstrate.ts";
import { playClip } from "../../src/tools/lesson-engine/playground/play-clip.ts";
import { parseSession, sessionText } from "../../src/tools/lesson-engine/playground/session-link.ts";

/**
 * Where the moves in a link lead: whether the goal is reached, the verdicts, and a hash of the recent messages and
 * events. The hash has their lanes, times and fates, but no text, so a lesson may change its words.
 */
export const outcomeOf = (lesson: Lesson, moves: string): string => {
  const { session, atUs } = parseSession(moves)!;
  const { judgement, flights, lines, limit } = playClip(playgroundOf(lesson)!, session, atUs, true);
  const messages = flights.map(({ id, from, to, end }) => [id, from, to, end?.atUs, end?.fate]);
  const events = lines.flatMap((line) => (line.bubble === undefined ? [] : [[line.bubble.lane, line.atUs]]));
  const hash = createHash("sha256").update(JSON.stringify([messages, events]));
  const standing = limit !== "" ? "stopped" : judgement.isReached ? "reached" : "open";
  return `${standing}; ${judgement.properties.map(({ outcome }) => outcome).join(", ")}; ${hash.digest("hex").slice(0, 8)}`;
};

/** The moves that “Show me” makes for a goal, as in a link. */
export const solutionOf = (lesson: Lesson, goal: string): string => {
  const { session, untilUs } = demonstrate(playgroundOf(lesson)!, goal);
  return sessionText({ session, atUs: untilUs });
};
