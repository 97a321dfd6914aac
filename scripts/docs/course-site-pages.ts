// The site's pages for the course: the text of each lesson, through which the search finds it, and each exercise's task.
import { taskText } from "../../src/cli/commands/learn/exercise/task-text.ts";
import { exercises } from "../../src/course/lab/exercises/index.ts";
import { textOf } from "../../src/course/lab/syllabus/lesson-text.ts";
import { lessons } from "../../src/course/lab/syllabus/lessons.ts";
import type { Exercise } from "../../src/course/textbook/exercise.setup.ts";
import type { Lesson } from "../../src/tools/lesson-engine/index.ts";
import { coursePage } from "./course-page.ts";

const plain = (text: string): string => text.replace(/[\\`*_[\]<>|]/g, "\\$&");

const lessonPage = (lesson: Lesson): string => {
  const { id, number, title, problem, rule, keywords, steps } = textOf(lesson);
  return [
    `# Lesson ${number}: ${plain(title)} {#lesson}`,
    `${plain(problem)} ${plain(rule)}`,
    `Topics: ${plain([...new Set(keywords)].join(", "))}.`,
    `<a href="../studio/#lesson/${id}" target="_self">Open the lesson</a>`,
    ...steps.flatMap((step) => [`## ${plain(step.title)} {#${step.id}}`, plain(step.caption)]),
  ].join("\n\n");
};

const exercisePage = (exercise: Exercise): string => {
  const link = `<a href="../studio/#exercise/${exercise.name}" target="_self">Solve it in the browser</a>, or on the command line:`;
  return taskText(exercise, exercise.name).replace("\n\n", `\n\n${link}\n\n`);
};

export const courseSitePages = (): readonly (readonly [path: string, text: string])[] => [
  coursePage(),
  ...lessons.map((lesson) => [`lessons/${lesson.id}.md`, lessonPage(lesson)] as const),
  ...exercises.map((exercise) => [`exercises/${exercise.name}.md`, exercisePage(exercise)] as const),
];
