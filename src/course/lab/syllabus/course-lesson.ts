/* The build runs the steps of the course's lessons with this module, so that a page shows them without the lab. */
import type { Lesson } from "../../../tools/lesson-engine/index.ts";
import type { Exercise } from "../../textbook/exercise.setup.ts";
import { exercises } from "../exercises/index.ts";
import { lessons } from "./lessons.ts";
import { type ShownLesson, showLesson } from "./show-lesson.ts";

export type ListedExercise = Pick<Exercise, "name" | "title">;

/** The content of `studio/course/ID.json` in the build. A changed protocol may not fit the lesson's script. */
export type CourseLesson =
  | (ShownLesson & { readonly exercises: readonly ListedExercise[] })
  | { readonly error: string };

export const lessonIds: readonly Lesson["id"][] = lessons.map(({ id }) => id);

/** Throws `UsageError` if the lesson is broken. */
export const courseLesson = (id: string, sourceOf: (file: string) => string): CourseLesson => ({
  ...showLesson(lessons.find((one) => one.id === id)!, sourceOf),
  exercises: exercises.filter(({ lesson }) => lesson === id).map(({ name, title }) => ({ name, title })),
});
