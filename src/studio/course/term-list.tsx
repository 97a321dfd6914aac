import type { JSX } from "preact";
import { entryOf } from "../../course/lab/syllabus/glossary.ts";

/** The words of a lesson with their definitions. Terms that share a definition are listed once. */
export const TermList = ({ terms }: { readonly terms: readonly string[] }): JSX.Element | null => {
  const entries = [...new Set(terms.flatMap((term) => entryOf(term) ?? []))];
  return entries.length === 0 ? null : (
    <dl class="term-list">
      {entries.map(({ id, title, definition }) => (
        <div key={id}>
          <dt>
            <a href={`#glossary/${id}`} target={window === top ? undefined : "_blank"}>
              {title}
            </a>
          </dt>
          <dd>{definition}</dd>
        </div>
      ))}
    </dl>
  );
};
