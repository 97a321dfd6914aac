import { signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { ListedChapter } from "../engine/catalogue.ts";
import { Messages, type StoreProps } from "./controls.tsx";
import { SearchField, useSearch } from "./lab-search.tsx";
import { Chapter, countOf, SearchResultList } from "./search-results.tsx";

/** The query outlives the page, so that it is still there when the user returns from a result. */
const query = signal("");

/** All scenarios, by topic. */
export const LabPage = ({ store }: StoreProps): JSX.Element => {
  const chapters = useSignal<readonly ListedChapter[]>([]);
  const results = useSearch(store, query).value;
  useEffect(() => {
    void store.attempt(async () => {
      chapters.value = await store.simulator.ask("list", {});
    }, "Loading the lab");
  }, [store, chapters]);
  return (
    <main>
      <header>
        <h1>The lab</h1>
        <p>
          Protocols by topic. Watch one, step through it, or break it. If you are new to the subject, start with the{" "}
          <a href="#lessons">course</a>. To open your own, run <code>npx quorate studio FILE.ts</code>.
        </p>
      </header>
      <SearchField query={query} results={results} count={countOf(results)} />
      <Messages store={store} />
      {results !== null && <SearchResultList {...results} />}
      {results === null && chapters.value.map((one) => <Chapter key={one.title} {...one} />)}
    </main>
  );
};
