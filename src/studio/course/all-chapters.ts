import { courseChapters, type OutlinedChapter } from "./course-index.ts";
import { ownLessons } from "./own-lessons.ts";

export interface LabelledChapter extends OutlinedChapter {
  /** What stands above its title, such as "Chapter 2". */
  readonly label: string;
}

/** The chapters of the course, after a chapter with the lecturer's lessons if there are any. It is reactive. */
export const allChapters = (): readonly LabelledChapter[] => {
  const own = {
    id: "own",
    label: "Extra lessons",
    title: "From your lecturer",
    summary: "These lessons were written for your class.",
    lessons: ownLessons().value.lessons.map(({ outline }) => outline),
  };
  const course = courseChapters.map((chapter, at) => ({ ...chapter, label: `Chapter ${at + 1}` }));
  return own.lessons.length === 0 ? course : [own, ...course];
};
