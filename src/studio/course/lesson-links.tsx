import { Fragment, type JSX } from "preact";
import type { LessonOutline } from "../../course/lab/syllabus/lesson-outline.ts";
import { courseLessons } from "./course-index.ts";

const relatedMax = 3;

const wordsOf = (scenario: string): readonly string[] => scenario.split(/[/-]/);

/** How many words two ids share, or 0 if they are in different folders. */
const likeness = (one: string, other: string): number =>
  wordsOf(one)[0] === wordsOf(other)[0] ? wordsOf(one).filter((word) => wordsOf(other).includes(word)).length : 0;

/** The lessons on the scenarios that are most like this one. */
const relatedTo = (scenario: string): readonly LessonOutline[] => {
  const scores = courseLessons.map(({ scenarios }) => Math.max(...scenarios.map((id) => likeness(scenario, id))));
  const best = Math.max(1, ...scores);
  return courseLessons.filter((_, at) => scores[at] === best).slice(0, relatedMax);
};

/** Links to the lessons that run a scenario of the lab, or else to lessons on its topic. */
export const LessonLinks = ({ scenario }: { readonly scenario: string }): JSX.Element | null => {
  const direct = courseLessons.filter(({ scenarios }) => scenarios.includes(scenario));
  const lessons = direct.length > 0 ? direct : relatedTo(scenario);
  return lessons.length === 0 ? null : (
    <span class="lesson-links">
      {direct.length > 0 ? " Learn it step by step: " : " Related in the course: "}
      {lessons.map(({ id, title }, at) => (
        <Fragment key={id}>
          {at > 0 && " · "}
          <a href={`#lesson/${id}`}>{title}</a>
        </Fragment>
      ))}
    </span>
  );
};
