import type { Lesson } from "./lesson.ts";

/** The id of the step that is a lesson's playground. */
export const playgroundId = "play";

/** The name of each scripted step in links. */
export const stepIdsOf = ({ runs }: Pick<Lesson, "runs">): readonly string[] => {
  let number = 0;
  return runs.flatMap(({ steps }) => steps).map(({ id }) => id ?? `${++number}`);
};
