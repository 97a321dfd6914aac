import type { Lesson, LessonStep } from "../../../tools/lesson-engine/index.ts";

/** What the course's pages say about a lesson without running it. It is plain data. */
export interface LessonOutline extends Pick<Lesson, "id" | "number" | "title" | "problem" | "rule"> {
  /** About how long a student takes. */
  readonly minutes: number;
  /** The ids of the goals of its playground. */
  readonly goals: readonly string[];
  /** The ids of the scenarios that it runs. */
  readonly scenarios: readonly string[];
}

/** A student reads a caption more slowly than prose, and then studies the step's picture. */
const wordsPerMinute = 150;
const minutesPer = { step: 0.4, question: 0.75, game: 2, goal: 2 } as const;

const readingMinutes = (...texts: readonly string[]): number => texts.join(" ").split(/\s+/).length / wordsPerMinute;

const stepMinutes = ({ title, caption, question, game }: LessonStep): number =>
  minutesPer.step +
  readingMinutes(title, caption) +
  (question === undefined ? 0 : minutesPer.question) +
  (game === undefined ? 0 : minutesPer.game);

export const outlineOf = (lesson: Lesson): LessonOutline => {
  const { id, number, title, problem, rule, runs } = lesson;
  const goals = lesson.playground ? lesson.playground.goals.map((goal) => goal.id) : [];
  const rest = readingMinutes(problem, rule) + goals.length * minutesPer.goal;
  const minutes = Math.ceil(runs.flatMap(({ steps }) => steps).reduce((sum, step) => sum + stepMinutes(step), rest));
  const scenarios = [...new Set([lesson, ...runs].flatMap(({ scenario }) => scenario?.id ?? []))];
  return { id, number, title, problem, rule, minutes, goals, scenarios };
};
