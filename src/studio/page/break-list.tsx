import type { JSX } from "preact";
import type { RunRequest } from "../engine/run-request.ts";
import { Button, Panel, type StoreProps } from "./controls.tsx";
import type { RunStore } from "./run-store.ts";

const includes = (all: object = {}, part: object = {}): boolean =>
  Object.entries(part).every(([name, value]) => Reflect.get(all, name) === value);

/**
 * Whether the present run has this change, and violates the expected property. False for an example, which has its own
 * captions.
 */
const isShown = (
  { request: { value: present }, violation, summary }: RunStore,
  { bug, set, model, violates }: RunRequest,
): boolean =>
  summary.value?.origin !== "story" &&
  violation.value?.property === violates &&
  present?.bug === bug &&
  includes(present?.set, set) &&
  includes(present?.model, model);

/** Changes under which a property of the scenario breaks. */
export const BreakList = ({ store }: StoreProps): JSX.Element | null => {
  const breaks = store.card.value?.breaks ?? [];
  if (breaks.length === 0) return null;
  const offered = breaks.filter(({ request }) => !isShown(store, request));
  return (
    <Panel label="Break it">
      {breaks
        .filter((one) => !offered.includes(one))
        .map(({ text }) => (
          <p key={text}>
            <b>The change:</b> {text}
          </p>
        ))}
      {offered.length < breaks.length && (
        // List the actual faults: minimizing keeps the violated property, but may remove faults that the change's
        // description names.
        <p>
          <b>Faults injected in this run:</b> {store.summary.value?.faults.join(", ") || "none"}
        </p>
      )}
      {offered.length > 0 && <small>Pick a change. The studio searches for a run in which it goes wrong.</small>}
      <ul class="choices">
        {offered.map(({ text, request }) => (
          <li key={text}>
            <Button onClick={() => store.find(request).then(() => scrollTo(0, 0))}>
              <span>
                <b>{request.bug === undefined ? "What if" : "Known bug"}:</b> {text}
              </span>
            </Button>
          </li>
        ))}
      </ul>
    </Panel>
  );
};

/** The known bug in the present run, with the code that it changes. */
export const BugPanel = ({ store }: StoreProps): JSX.Element | null => {
  const bug = store.request.value?.bug;
  if (bug === undefined) return null;
  const { text = bug, changes = [] } = store.card.value?.breaks.find(({ request }) => request.bug === bug) ?? {};
  return (
    <Panel label="Injected bug">
      <p>{text}</p>
      {changes.map(({ correct, wrong }) => (
        <div key={wrong} class="change">
          <small>
            {correct.file}:{correct.line}
          </small>
          <code class="holds">✔ {correct.text}</code>
          <code class="violated">✘ {wrong}</code>
        </div>
      ))}
      <Button onClick={() => store.fork({ bug: undefined }, "without the bug")}>Remove the bug</Button>
    </Panel>
  );
};
