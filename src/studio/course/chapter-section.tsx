import type { JSX } from "preact";
import type { LessonOutline } from "../../course/lab/syllabus/lesson-outline.ts";
import { counted } from "../page/controls.tsx";
import type { LabelledChapter } from "./all-chapters.ts";
import { ChapterPicture } from "./pictures.tsx";
import { progress } from "./progress.ts";

/** A lesson that was begun opens where the student left it. */
export const lessonLink = ({ id }: LessonOutline): string => {
  const { step, isFinished } = progress.of(id);
  return step === undefined || isFinished ? `#lesson/${id}` : `#lesson/${id}/${step}`;
};

export const countFinished = (lessons: readonly LessonOutline[]): number =>
  lessons.filter(({ id }) => progress.of(id).isFinished).length;

/** `45 min`, `3½ hours` */
export const durationOf = (lessons: readonly LessonOutline[]): string => {
  const total = lessons.reduce((sum, { minutes }) => sum + minutes, 0);
  const halfHours = Math.round(total / 30);
  return total < 90 ? `${total} min` : `${Math.floor(halfHours / 2)}${halfHours % 2 === 0 ? "" : "½"} hours`;
};

const Goals = ({ id, goals }: LessonOutline): JSX.Element | null => {
  const won = goals.filter((goal) => progress.of(id).goals.includes(goal)).length;
  const label = `${won} of ${counted(goals.length, "goal")} won`;
  if (goals.length === 0) return null;
  // Beside a lesson that was never opened, empty stars would look like a bad rating.
  return won === 0 && progress.of(id).step === undefined ? (
    <span>{counted(goals.length, "goal")}</span>
  ) : (
    <span class="stars" role="img" aria-label={label} title={label}>
      <span>{"★".repeat(won)}</span>
      {"☆".repeat(goals.length - won)}
    </span>
  );
};

const LessonRow = (lesson: LessonOutline): JSX.Element => {
  const { step, isFinished } = progress.of(lesson.id);
  const state = isFinished ? "finished" : step === undefined ? undefined : "begun";
  return (
    <li>
      <a href={lessonLink(lesson)} data-state={state}>
        <span class="lesson-number">{lesson.number}</span>
        <b class="lesson-name">{lesson.title}</b>
        <span class="lesson-facts">
          {state !== undefined && <em>{isFinished ? "✓ Finished" : "In progress"}</em>}
          <Goals {...lesson} />
          <span>{lesson.minutes} min</span>
        </span>
        <span class="lesson-problem">{lesson.problem}</span>
      </a>
    </li>
  );
};

/** A chapter on the front page: its picture and its lessons. */
export const ChapterSection = ({ id, label, title, summary, lessons }: LabelledChapter): JSX.Element => {
  const finished = countFinished(lessons);
  return (
    <section class="course-chapter" data-chapter={id} aria-label={title}>
      <ChapterPicture id={id} />
      <div>
        <p class="eyebrow">
          {label} · {durationOf(lessons)}
          {finished > 0 && ` · ${finished} of ${lessons.length} finished`}
        </p>
        <h2>{title}</h2>
        <p class="lede">{summary}</p>
        <ol class="lesson-path">
          {lessons.map((lesson) => (
            <LessonRow key={lesson.id} {...lesson} />
          ))}
        </ol>
      </div>
    </section>
  );
};
