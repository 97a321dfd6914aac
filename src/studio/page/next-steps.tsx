import type { JSX } from "preact";
import type { NextStep, StepFate } from "../engine/manual-steps.ts";
import { Button, Panel, type StoreProps } from "./controls.tsx";
import { isTaken } from "./keys.ts";
import type { RunStore } from "./run-store.ts";
import { useWindowEvent } from "./use-window-event.ts";

const keysMax = 9;

const choose = async (store: RunStore, step: NextStep, fate?: StepFate): Promise<void> => {
  // A second click would choose from a list that is out of date.
  if (store.tasks.value.length > 0) return;
  const request = store.request.value!;
  await store.attempt(async () => {
    const path = fate === undefined ? step.path : await store.simulator.ask("stepFate", { request, fate });
    const taken = fate === undefined ? step.taken : request.steps!.taken;
    await store.fork(
      { steps: { ...request.steps!, path, taken } },
      fate === undefined ? step.text : `${fate.kind} a message`,
    );
  });
};

/** What can happen next in a run whose order the user chooses, and why the rest cannot. */
export const NextSteps = ({ store }: StoreProps): JSX.Element => {
  const { next, events } = store.summary.value!;
  const steps = next?.steps.toSorted((a, b) => Number(a.whyNot !== "") - Number(b.whyNot !== "")) ?? [];
  useWindowEvent("keydown", (event) => {
    const step = steps[Number(event.key) - 1];
    if (!isTaken(event) && step?.whyNot === "") void choose(store, step);
  });
  const back = <Button onClick={() => store.rewind(events - 1)}>← Back one choice</Button>;
  if (next === null)
    return (
      <Panel label="The run is over">
        <small>To change it, go back, or select an event and choose again from there.</small>
        {back}
      </Panel>
    );
  return (
    <Panel label="What happens next?">
      <small>You are the scheduler. What you don’t pick is delayed.</small>
      <ul class="choices steps">
        {steps.map((step, at) => (
          <li key={at}>
            <Button whyNot={step.whyNot} onClick={() => choose(store, step)}>
              {at < keysMax && step.whyNot === "" && <kbd>{at + 1}</kbd>}
              <span>
                {step.text} <small>{step.whyNot}</small>
              </span>
            </Button>
            {step.fates.map((fate) => (
              <Button
                key={fate.kind}
                class="fate"
                label={fate.kind === "lose" ? "Drop this message" : "Duplicate this message"}
                onClick={() => choose(store, step, fate)}
              >
                {fate.kind === "lose" ? "drop" : "×2"}
              </Button>
            ))}
          </li>
        ))}
      </ul>
      <div class="row">
        {next.crashes.map((step) => (
          <Button key={step.text} whyNot={step.whyNot} onClick={() => choose(store, step)}>
            {step.text}
          </Button>
        ))}
        {store.view.entries.value.length > 0 && back}
      </div>
      <small>
        {next.crashes.find(({ whyNot }) => whyNot !== "")?.whyNot}
        {store.request.value?.model?.network === "reliable" &&
          " The network is reliable: it drops and duplicates nothing."}
      </small>
    </Panel>
  );
};
