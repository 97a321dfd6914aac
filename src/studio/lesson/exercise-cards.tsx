import type { JSX } from "preact";
import type { ListedExercise } from "../../course/lab/syllabus/course-lesson.ts";

/** The homework of a lesson. It needs an editor and a terminal, so the page gives only the command. */
export const ExerciseCards = ({ exercises }: { readonly exercises: readonly ListedExercise[] }): JSX.Element => (
  <>
    {exercises.map(({ name, title }) => (
      <section key={name} class="card exercise" aria-label={`Exercise ${name}`}>
        <b>Exercise. {title}</b>
        Write it yourself, and have it graded. This command creates the task and a starting file:
        <code>
          npx quorate exercise start <span>{name}</span>
        </code>
      </section>
    ))}
  </>
);
