import type { JSX } from "preact";
import { Button } from "../page/controls.tsx";
import { allChapters } from "./all-chapters.ts";
import { ChapterPicture } from "./pictures.tsx";

/** The rule of every lesson, for revision on the screen or on paper. */
export const RulesPage = (): JSX.Element => (
  <main class="course rules">
    <div class="page-title">
      <h1>The rules of distributed systems</h1>
      <p class="lede">What to remember from each lesson. If a rule surprises you, open its lesson and watch why.</p>
      <Button onClick={() => print()}>Print this page</Button>
    </div>
    {allChapters().map(({ id, label, title, lessons }) => (
      <section key={id} data-chapter={id} aria-label={title}>
        <div class="rules-heading">
          <ChapterPicture id={id} />
          <div>
            <p class="eyebrow">{label}</p>
            <h2>{title}</h2>
          </div>
        </div>
        <ol>
          {lessons.map((lesson) => (
            <li key={lesson.id}>
              <span class="lesson-number">{lesson.number}</span>
              <h3>
                <a href={`#lesson/${lesson.id}`}>{lesson.title}</a>
              </h3>
              <p>{lesson.rule}</p>
            </li>
          ))}
        </ol>
      </section>
    ))}
  </main>
);
