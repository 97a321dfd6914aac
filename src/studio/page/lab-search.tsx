import { type ReadonlySignal, type Signal, useSignal, useSignalEffect } from "@preact/signals";
import type { JSX } from "preact";
import { ownLessons } from "../course/own-lessons.ts";
import type { SearchResults } from "../engine/catalogue.ts";
import { counted } from "./controls.tsx";
import type { RunStore } from "./run-store.ts";

/** The results of the query, or null while it is empty. Earlier results stay until the next ones arrive. */
export const useSearch = (store: RunStore, query: ReadonlySignal<string>): ReadonlySignal<SearchResults | null> => {
  const results = useSignal<SearchResults | null>(null);
  useSignalEffect(() => {
    let isCurrent = true;
    if (query.value.trim() === "") results.value = null;
    else
      store.simulator
        .ask("search", { query: query.value, own: ownLessons().value.lessons.map(({ text }) => text) })
        .then(
          (found) => {
            if (isCurrent) results.value = found;
          },
          ({ message }: Error) => {
            if (isCurrent) store.error.value = message;
          },
        );
    return () => {
      isCurrent = false;
    };
  });
  return results;
};

const summaryOf = (count: number, unknownWords: readonly string[]): string => {
  if (count === 0) return "Nothing was found. Try another name of the topic, or clear the search to see everything.";
  const ignored = unknownWords.map((word) => `“${word}”`).join(", ");
  return `${counted(count, "result")}.${ignored === "" ? "" : ` Ignored: ${ignored}.`}`;
};

interface SearchFieldProps {
  readonly query: Signal<string>;
  readonly results: SearchResults | null;
  /** How many of the results the page shows. */
  readonly count: number;
  readonly label?: string;
}

/** The search field, and a line about its results that screen readers announce. */
export const SearchField = ({
  query,
  results,
  count,
  label = "Find a protocol or a concept",
}: SearchFieldProps): JSX.Element => (
  <search style={{ display: "flex", flexWrap: "wrap", alignItems: "center", gap: "0 12px" }}>
    <input
      type="search"
      class="filter"
      aria-label={label}
      placeholder={label}
      value={query.value}
      onInput={(event) => {
        query.value = event.currentTarget.value;
      }}
    />
    <small aria-live="polite" class={results === null && query.value.trim() !== "" ? "awaited" : undefined}>
      {results === null ? "" : summaryOf(count, results.unknownWords)}
    </small>
  </search>
);
