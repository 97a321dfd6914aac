import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { OwnLesson } from "../../lab/course/show-lesson.ts";
import { courseLessons, fetchOwnLessons } from "./course-index.ts";

/** The list of all lessons. A lecturer's lessons come first. */
export const FrontPage = (): JSX.Element => {
  const own = useSignal<readonly OwnLesson[] | null>(null);
  useEffect(() => {
    void fetchOwnLessons().then((lessons) => {
      own.value = lessons;
    });
  }, [own]);
  return (
    <main>
      <h1>Lessons</h1>
      <div class="ways">
        {(own.value === null ? [] : [...own.value, ...courseLessons]).map(({ id, number, title, problem }) => (
          <a key={id} class="card" href={`#lesson/${id}`}>
            <b>
              {number}. {title}
            </b>
            {problem}
          </a>
        ))}
      </div>
    </main>
  );
};
