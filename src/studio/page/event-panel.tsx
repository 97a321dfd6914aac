import type { JSX } from "preact";
import { msText } from "../../tools/trace/diagram/axis.ts";
import { Button, counted, Panel, type StoreProps } from "./controls.tsx";
import { FaultButtons } from "./fault-buttons.tsx";
import { MessageButtons } from "./message-buttons.tsx";
import { StateChanges } from "./state-table.tsx";

/**
 * The panel shows an event's state changes only for runs of up to this many events. Computing them takes a replay,
 * which in a longer run is too slow for every click. Such runs show states only in the tab “State”.
 */
const quickEventsMax = 5_000;

/** Whether the selected event and another one are ordered, and by which messages. */
const RelationText = ({ store: { relation, isRelating } }: StoreProps): JSX.Element => {
  const chain = relation.value?.chain;
  const toggle = (): void => {
    isRelating.value = !isRelating.value;
  };
  return (
    <>
      <Button isPressed={isRelating.value} onClick={toggle}>
        {isRelating.value ? "Now pick the other event" : "Did it happen before …?"}
      </Button>
      {chain !== undefined && (
        <div role="status">
          <b>
            {chain.length === 0
              ? "Concurrent: neither event could know of the other."
              : "The first happened before the last, by this chain:"}
          </b>
          <ol class="chain">
            {chain.map(({ id, text }) => (
              <li key={id}>{text}</li>
            ))}
          </ol>
        </div>
      )}
    </>
  );
};

/** The event that the user selected, what it could have known, and what can be changed there. */
export const EventPanel = ({ store }: StoreProps): JSX.Element | null => {
  const event = store.selected.value;
  if (event === null) return null;
  const { origin, events } = store.summary.value!;
  const { title, text, atMs, wallMs, clocks, dotsBefore, dotsAfter, message, node } = event;
  const { processes } = store.view.scene.value!;
  return (
    <Panel label={title}>
      <Button class="close" label="Deselect" onClick={() => store.deselect()}>
        ×
      </Button>
      <code class="block">{text}</code>
      {origin === "steps" && (
        <Button class="primary" onClick={() => store.rewind(event.id)}>
          Choose again from here
        </Button>
      )}
      <dl>
        <dt>Time</dt>
        <dd>{msText(atMs)}</dd>
        <dt>Wall clock</dt>
        <dd>{new Date(wallMs ?? Number.NaN).toJSON()?.slice(11, 23) ?? "not recorded"}</dd>
        {clocks !== null && (
          <>
            <dt>Lamport clock</dt>
            <dd>{clocks.lamport}</dd>
            <dt>Vector clock</dt>
            <dd>{clocks.vector.map((count, at) => `${processes[at]}: ${count}`).join(", ")}</dd>
          </>
        )}
        <dt class="past">← Causal past</dt>
        <dd>{counted(dotsBefore, "event")}</dd>
        <dt class="future">→ Causal future</dt>
        <dd>{counted(dotsAfter, "event")}</dd>
      </dl>
      <RelationText store={store} />
      {message !== null && <MessageButtons store={store} message={message} atMs={atMs} />}
      {origin === "seed" && node !== undefined && <FaultButtons store={store} node={node} at={atMs} />}
      {events <= quickEventsMax && <StateChanges key={event.id} store={store} />}
      {origin === "story" && <small>To drop messages or crash processes, choose “Random run” or “Step by step”.</small>}
    </Panel>
  );
};
