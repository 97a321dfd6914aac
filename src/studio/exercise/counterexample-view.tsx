import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { sentenceOf } from "../../tools/trace/index.ts";
import type { StepHandler } from "../engine/worker-messages.ts";
import { Button, Messages } from "../page/controls.tsx";
import { DiagramView } from "../page/diagram-view.tsx";
import { onKey, step } from "../page/keys.ts";
import { Legend } from "../page/legend.tsx";
import { PlaybackBar } from "../page/playback-bar.tsx";
import type { RunStore } from "../page/run-store.ts";
import { StateTable } from "../page/state-table.tsx";
import { type ExerciseProps, WithPlaces } from "./with-places.tsx";

type RunProps = ExerciseProps & { readonly run: RunStore };

/** The selected event. The editor shows the first of the student's handlers that ran in its step. */
const SelectedStep = ({ store, run }: RunProps): JSX.Element => {
  const handlers = useSignal<readonly StepHandler[]>([]);
  const event = run.selected.value;
  useEffect(() => {
    handlers.value = [];
    if (event === null || run.summary.value?.origin === "trace") return;
    void run.attempt(async () => {
      const found = await run.simulator.ask("handlers", { id: event.id });
      if (run.selected.value !== event) return;
      handlers.value = found;
      if (found[0] !== undefined) store.workspace.goTo(found[0].place, store.checking.value!.files);
    });
  }, [event, run, store, handlers]);
  const go = (by: 1 | -1) => (): void => {
    const last = run.view.entries.value.at(-1);
    if (event === null && by === -1 && last !== undefined) void run.goTo(last.event);
    else step(run, by, run.view.entries.value);
  };
  return (
    <div class="bar step">
      <div class="group">
        <Button onClick={go(-1)}>← Earlier</Button>
        <Button onClick={go(1)}>Later →</Button>
      </div>
      <p aria-live="polite">
        {event === null ? (
          "Click an event to see its handler, and your variables after it."
        ) : (
          <>
            <b>{event.title}:</b> <code>{event.text}</code>{" "}
          </>
        )}
        {handlers.value.map(({ name, place }) => (
          <span key={place} class="handler">
            <WithPlaces store={store} text={`${name} in ${place}`} />
          </span>
        ))}
      </p>
    </div>
  );
};

const Picture = ({ store, run }: RunProps): JSX.Element => (
  <section class="card figure" aria-label="Diagram" onKeyDown={(event) => onKey(run, event)}>
    <DiagramView store={run} isCompact label="Space-time diagram of the counterexample. Arrow keys select events." />
    <div class="row key">
      <Legend scene={run.view.scene.value!} />
    </div>
    <PlaybackBar view={run.view} />
    <SelectedStep store={store} run={run} />
  </section>
);

/** The run in which a test has failed. */
export const CounterexampleView = ({ store }: ExerciseProps): JSX.Element => {
  const { subject: checking, hint = "" } = store.checking.value ?? {};
  const result = checking?.opened.value;
  if (result === undefined)
    return <p class="empty">If a test fails, the run that breaks your protocol appears here.</p>;
  const run = checking!.store;
  const { origin } = run.summary.value ?? {};
  const { diagram = "" } = result.violation ?? {};
  return (
    <div class="counterexample">
      <p class="banner violation" role="status">
        <span>
          <b class="violated">✘ The test {result.test} failed.</b>{" "}
          <WithPlaces store={store} text={sentenceOf(result.summary)} />
        </span>
      </p>
      {hint !== "" && <p class="banner notice">{hint}</p>}
      <Messages store={run} />
      {origin !== undefined && <Picture store={store} run={run} />}
      {origin !== undefined && origin !== "trace" && (
        <section class="card" aria-label="Your variables">
          <StateTable store={run} />
        </section>
      )}
      {diagram !== "" && (
        <details class="card" open={origin === "trace"}>
          <summary>The steps that matter, as text, with what each changes</summary>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
          <pre tabIndex={0}>{diagram}</pre>
        </details>
      )}
    </div>
  );
};
