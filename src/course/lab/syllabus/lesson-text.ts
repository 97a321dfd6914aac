import type { Lesson } from "../../../tools/lesson-engine/index.ts";
import { plainCaption } from "../../../tools/lesson-engine/link-caption.ts";
import { stepIdsOf } from "../../../tools/lesson-engine/step-ids.ts";

export interface StepText {
  /** Its name in links. */
  readonly id: string;
  readonly title: string;
  readonly caption: string;
}

/** What the search reads of a lesson. It is plain data, so that a page can pass on that of a lecturer's lesson. */
export interface LessonText extends Pick<Lesson, "id" | "number" | "title" | "problem" | "rule"> {
  readonly keywords: readonly string[];
  readonly steps: readonly StepText[];
}

const playgroundText = ({ playground }: Lesson): readonly StepText[] => {
  const goals = playground ? playground.goals : [];
  const caption = goals.map(({ title, text }) => `${title}. ${text}`).join(" ");
  return goals.length === 0 ? [] : [{ id: "play", title: "The playground", caption }];
};

export const textOf = (lesson: Lesson): LessonText => {
  const { id, number, title, problem, rule, keywords = [], terms = [], runs } = lesson;
  const ids = stepIdsOf({ runs });
  const steps = runs
    .flatMap((run) => run.steps)
    .map((step, at) => ({ id: ids[at]!, title: step.title, caption: plainCaption(step.caption) }));
  return {
    id,
    number,
    title,
    problem,
    rule,
    keywords: [...keywords, ...terms],
    steps: [...steps, ...playgroundText(lesson)],
  };
};
