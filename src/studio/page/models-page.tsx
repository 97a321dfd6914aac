import { signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { ModelRow } from "../engine/catalogue.ts";
import type { ModelCell, ModelColumn } from "../engine/model-cell.ts";
import { counted, Messages, marks, type StoreProps } from "./controls.tsx";
import { SearchField, useSearch } from "./lab-search.tsx";
import { ScenarioLink } from "./search-results.tsx";

const dials = ["network", "nodes", "timing"] as const;

/**
 * The column of a model: that of the one dimension in which it differs from the claimed model, or else the first
 * column.
 */
const columnOf = ({ model, name }: ModelColumn): number => dials.findIndex((dial) => model[dial] === name) + 1;

/** Cells that are on the screen and not searched yet. */
const waiting = new Map<Element, () => Promise<void>>();
let searches: Promise<void> = Promise.resolve();

const searchTopmost = async (): Promise<void> => {
  const cell = [...document.querySelectorAll(".cell")].find((one) => waiting.has(one));
  if (cell === undefined) return;
  await waiting.get(cell)!();
  waiting.delete(cell);
};

const runsTexts = {
  holds: "no violation in",
  "not refuted": "not refuted in",
  unknown: "undecided after",
  violated: "violated in",
};

const Cell = ({
  store,
  id,
  column: { model, name },
}: StoreProps & { readonly id: string; readonly column: ModelColumn }): JSX.Element => {
  const element = useRef<HTMLDivElement>(null);
  const found = useSignal<ModelCell | string | null>(null);
  useEffect(() => {
    const box = element.current!;
    const search = async (): Promise<void> => {
      found.value ??= await store.simulator.ask("cell", { id, model }).catch(({ message }: Error) => message);
    };
    const observer = new IntersectionObserver((changes) => {
      if (changes.at(-1)!.isIntersecting) waiting.set(box, search);
      else waiting.delete(box);
      searches = searches.then(searchTopmost);
    });
    observer.observe(box);
    return () => {
      waiting.delete(box);
      observer.disconnect();
    };
  }, [store, id, model, found]);
  const cell = found.value ?? "searching …";
  const text = dials.some((dial) => model[dial] === name) ? name : dials.map((dial) => model[dial]).join(", ");
  if (typeof cell === "string")
    return (
      <div ref={element} class="cell">
        {text} <small>{cell}</small>
      </div>
    );
  const verdict = cell.finding === "not refuted" ? "unknown" : cell.finding;
  const runs = `${runsTexts[cell.finding]} ${counted(cell.runs, "run")}`;
  return (
    <div ref={element} class={`cell ${verdict}`}>
      {cell.replay === "" ? `${marks[verdict]} ${text}` : <a href={`#${cell.replay}`}>✘ {text}</a>}
      <small>{cell.violates === "" ? runs : `violates ${cell.violates}`}</small>
      {cell.remark !== "" && <small>{cell.remark}</small>}
    </div>
  );
};

const headings = ["Claimed model", "Weaker network", "Weaker nodes", "Weaker timing"];

/** The query outlives the page, so that it is still there when the user returns from a counterexample. */
const query = signal("");

/** Which protocol holds in which system model: each in its claimed model, and one step weaker in each dimension. */
export const ModelsPage = ({ store }: StoreProps): JSX.Element => {
  const rows = useSignal<readonly ModelRow[]>([]);
  const results = useSearch(store, query).value;
  const shown = results?.scenarios.flatMap(({ id }) => rows.value.filter((row) => row.id === id)) ?? rows.value;
  useEffect(() => {
    void store.attempt(async () => {
      rows.value = await store.simulator.ask("models", {});
    }, "Loading the lab");
  }, [store, rows]);
  return (
    <main>
      <header>
        <h1>Which protocol holds in which system model?</h1>
        <p>
          Each cell is a few random runs, made now in this tab, or the stored run of a violation that theory expects.
          Click a ✘ to see its counterexample. A ✔ is not a proof: <code>npx quorate matrix</code> searches longer.
        </p>
      </header>
      <SearchField query={query} results={results} count={shown.length} />
      <Messages store={store} />
      <table class="card models">
        <thead>
          <tr>
            {["Protocol", ...headings].map((text) => (
              <th key={text} scope="col">
                {text}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map(({ id, title, columns }) => (
            <tr key={id}>
              <th scope="row">
                <ScenarioLink id={id} title={title} />
              </th>
              {headings.map((text, at) => (
                <td key={text}>
                  {columns
                    .filter((one) => columnOf(one) === at)
                    .map((one) => (
                      <Cell key={one.name} store={store} id={id} column={one} />
                    ))}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </main>
  );
};
