import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { entryOf, glossary } from "../../lab/course/glossary.ts";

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

/** All definitions. `term` is the id or a name of the entry to show, or empty. */
export const GlossaryPage = ({ term }: { readonly term: string }): JSX.Element => {
  const wanted = glossary.find(({ id }) => id === term) ?? entryOf(term);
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
        <p class="lede">The terms of the course come first, and then those of quorate's simulator and store.</p>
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
                  <dd>{entry.definition}</dd>
                </div>
              ))}
          </dl>
        </section>
      ))}
    </main>
  );
};
