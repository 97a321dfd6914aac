import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { entryOf, glossary } from "../../course/lab/syllabus/glossary.ts";
import type { GlossaryEntry } from "../../course/lab/syllabus/glossary-entry.ts";
import type { LessonOutline } from "../../course/lab/syllabus/lesson-outline.ts";
import { courseLessons } from "./course-index.ts";

const sections = [...new Set(glossary.map(({ section }) => section))];

const Sections = (): JSX.Element => (
  <ul class="glossary-sections">
    {sections.map((section, at) => (
      <li key={section}>
        <button type="button" onClick={() => document.querySelectorAll<HTMLElement>(".glossary h2")[at]!.focus()}>
          {section}
        </button>
      </li>
    ))}
  </ul>
);

const lessonsByEntry = (): ReadonlyMap<GlossaryEntry | undefined, readonly LessonOutline[]> => {
  const lessons = new Map<GlossaryEntry | undefined, readonly LessonOutline[]>();
  for (const lesson of courseLessons)
    for (const entry of new Set(lesson.terms.map(entryOf))) lessons.set(entry, [...(lessons.get(entry) ?? []), lesson]);
  return lessons;
};

const TaughtIn = ({ lessons = [] }: { readonly lessons: readonly LessonOutline[] | undefined }): JSX.Element | null =>
  lessons.length === 0 ? null : (
    <span class="taught-in">
      {lessons.map(({ id, number, title }) => (
        <a key={id} href={`#lesson/${id}`}>
          {number}. {title}
        </a>
      ))}
    </span>
  );

/** All definitions. `term` is the id or a name of the entry to show, or empty. */
export const GlossaryPage = ({ term }: { readonly term: string }): JSX.Element => {
  const wanted = glossary.find(({ id }) => id === term) ?? entryOf(term);
  const taught = useMemo(lessonsByEntry, []);
  const shown = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    shown.current?.focus({ preventScroll: true });
    shown.current?.scrollIntoView({ block: "center" });
  }, []);
  return (
    <main class="course glossary">
      {term !== "" && wanted === undefined && (
        <p class="banner notice" role="alert">
          The glossary has no term “{term}”. Here are all its terms.
        </p>
      )}
      <div class="page-title">
        <h1>Glossary</h1>
        <p class="lede">
          The terms of the course come first, with links to their lessons. Those of quorate's simulator and store
          follow.
        </p>
        <Sections />
      </div>
      {sections.map((section) => (
        <section key={section} aria-label={section}>
          <h2 tabIndex={-1}>{section}</h2>
          <dl>
            {glossary
              .filter((entry) => entry.section === section)
              .map((entry) => (
                <div key={entry.id} {...(entry === wanted && { ref: shown, class: "wanted", tabIndex: -1 })}>
                  <dt>
                    <a href={`#glossary/${entry.id}`}>{entry.title}</a>
                  </dt>
                  <dd>
                    {entry.definition} <TaughtIn lessons={taught.get(entry)} />
                  </dd>
                </div>
              ))}
          </dl>
        </section>
      ))}
    </main>
  );
};
