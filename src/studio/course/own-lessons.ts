import { type ReadonlySignal, signal } from "@preact/signals";
import type { OwnLesson } from "../../course/lab/syllabus/show-lesson.ts";
import { fetchOwnLessons } from "./course-index.ts";

export interface OwnLessons {
  readonly lessons: readonly OwnLesson[];
  /** Why they could not be loaded, or empty. */
  readonly error: string;
}

const loaded = signal<OwnLessons>({ lessons: [], error: "" });
let isRequested = false;

/** A lecturer's lessons. The first call starts to load them, and the list is empty until they arrive. */
export const ownLessons = (): ReadonlySignal<OwnLessons> => {
  if (!isRequested)
    fetchOwnLessons().then(
      (lessons) => {
        loaded.value = { lessons, error: "" };
      },
      ({ message }: Error) => {
        loaded.value = { lessons: [], error: `Your lecturer's lessons could not be loaded. ${message}` };
      },
    );
  isRequested = true;
  return loaded;
};
