import { lessons } from "../../course/lab/syllabus/lessons.ts";
import { playgroundOf, showGame } from "../../course/lab/syllabus/show-lesson.ts";
import type { Frame, Lesson } from "../../tools/lesson-engine/index.ts";
import type { Venue } from "../../tools/lesson-engine/playground/arena.ts";
import type { Clip, Demonstration } from "../../tools/lesson-engine/playground/clip.ts";
import { demonstrate } from "../../tools/lesson-engine/playground/demonstrate.ts";
import { playClip } from "../../tools/lesson-engine/playground/play-clip.ts";
import { loadUserLesson } from "./user-scenario.ts";
import type { LessonName, Questions } from "./worker-messages.ts";

const lessonOf = (id: string): Lesson => lessons.find((one) => one.id === id)!;

export const courseGame = (id: string, index: number, chosen: readonly string[]): Frame =>
  showGame(lessonOf(id), index, chosen);

/** A worker serves one page, and so at most one lesson of a lecturer. */
let ownLesson: Promise<Lesson> | undefined;

const venueOf = async ({ id, moduleUrl }: LessonName): Promise<Venue> => {
  if (moduleUrl === undefined) return playgroundOf(lessonOf(id))!;
  ownLesson ??= loadUserLesson(moduleUrl, id);
  return playgroundOf(await ownLesson)!;
};

export const courseClip = async ({ session, fromUs, isStill, ...name }: Questions["clip"]["ask"]): Promise<Clip> =>
  playClip(await venueOf(name), session, fromUs, isStill);

export const courseDemonstration = async (name: LessonName, goal: string): Promise<Demonstration> =>
  demonstrate(await venueOf(name), goal);
