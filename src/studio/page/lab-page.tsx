import { signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { ListedChapter, ListedScenario, SearchResults } from "../engine/catalogue.ts";
import { Messages, Panel, type StoreProps } from "./controls.tsx";
import { SearchField, useSearch } from "./lab-search.tsx";

/** A link to a scenario. Most titles are a name, a colon, and what the protocol does. */
export const ScenarioLink = ({ id, title }: Pick<ListedScenario, "id" | "title">): JSX.Element => {
  const [name, ...rest] = title.split(": ");
  return (
    <a class="scenario" href={`#${id}`}>
      <b>{name}</b> <small>{rest.join(": ")}</small>
    </a>
  );
};

const Chapter = ({ title, scenarios }: ListedChapter): JSX.Element | null =>
  scenarios.length === 0 ? null : (
    <Panel label={title}>
      <ul class="chapter">
        {scenarios.map((one) => (
          <li key={one.id}>
            <ScenarioLink {...one} />
          </li>
        ))}
      </ul>
    </Panel>
  );

const Lessons = ({ lessons }: Pick<SearchResults, "lessons">): JSX.Element | null =>
  lessons.length === 0 ? null : (
    <Panel label="Lessons">
      <ul class="chapter">
        {lessons.map(({ id, number, title, problem }) => (
          <li key={id}>
            <a class="scenario" href={`#lesson/${id}`}>
              <b>
                {number}. {title}
              </b>{" "}
              <small>{problem}</small>
            </a>
          </li>
        ))}
      </ul>
    </Panel>
  );

const Results = ({ lessons, scenarios, concepts }: SearchResults): JSX.Element => (
  <>
    <Lessons lessons={lessons} />
    <Chapter title="Scenarios" scenarios={scenarios} />
    {concepts.length > 0 && (
      <Panel label="On the command line">
        <ul class="chapter">
          {concepts.map(({ name, text, command }) => (
            <li key={name} class="scenario">
              <b>{name}</b> <small>{text}</small>
              {command === undefined ? "Not in the lab yet." : <code>npx quorate {command}</code>}
            </li>
          ))}
        </ul>
      </Panel>
    )}
  </>
);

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
  const count = results === null ? 0 : results.lessons.length + results.scenarios.length + results.concepts.length;
  return (
    <main>
      <header>
        <h1>The lab</h1>
        <p>
          Protocols in the order of a course. Watch one, step through it, or break it. If you are new to the subject,
          start with the <a href="#lessons">lessons</a>. To open your own, run <code>npx quorate studio FILE.ts</code>.
        </p>
      </header>
      <SearchField query={query} results={results} count={count} />
      <Messages store={store} />
      {results !== null && <Results {...results} />}
      {results === null && chapters.value.map((one) => <Chapter key={one.title} {...one} />)}
    </main>
  );
};
