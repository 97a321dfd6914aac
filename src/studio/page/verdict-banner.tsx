import type { JSX } from "preact";
import { thrownId } from "../../tools/checkers/properties/thrown-id.ts";
import { isHarshEdit, isSearchEdit, unshrunkSource } from "../../tools/simulator/harsh/harsh-source.ts";
import { isScheduleEdit } from "../../tools/simulator/pinned/pinned-schedule.ts";
import { titleOf } from "../engine/property-title.ts";
import { type RunRequest, withSource } from "../engine/run-request.ts";
import { Button, counted, type StoreProps } from "./controls.tsx";
import type { RunStore } from "./run-store.ts";

const callsNamedMax = 3;

const compare = (store: RunStore): Promise<void> =>
  store.attempt(async () => {
    const nearest = await store.simulator.ask("compare", {});
    if (nearest === null) throw new Error("No single change that was tried prevents the violation.");
    await store.layOut({ isFocused: false });
    store.nearest.value = nearest;
  }, "Searching for a run that holds");

const isShrunk = ({ edits }: RunRequest): boolean => !edits.every(isSearchEdit);

/**
 * The run as it was before it was minimized. It is rebuilt from the seed, since minimizing may have replaced the edit
 * that made the run harsh.
 */
const originalOf = (request: RunRequest, wasSearched: boolean): RunRequest =>
  wasSearched || request.edits.some((edit) => isHarshEdit(edit) || isScheduleEdit(edit))
    ? withSource(request, unshrunkSource(request.seed, request.edits))
    : { ...request, edits: [] };

const minimize = (store: RunStore, violates: string): Promise<void> =>
  store.attempt(async () => {
    const request = await store.simulator.ask("minimize", { request: { ...store.request.value!, violates } });
    await store.start(request, "minimized");
  }, "Minimizing");

/** The violation of the present run in a sentence, or the result of a search that found none. */
export const VerdictBanner = ({ store }: StoreProps): JSX.Element | null => {
  const violation = store.violation.value;
  const search = store.search.value;
  if (violation === undefined)
    return search === null ? null : (
      <p class="banner notice" role="status">
        No violation in {counted(search.runs, "random run")}. That is not a proof: quorate run and quorate explore
        search further.
      </p>
    );
  const { origin, request, removedCalls = [] } = store.summary.value!;
  return (
    <div class="banner violation">
      <p role="status">
        <b class="violated">
          ✘ {violation.property === thrownId ? "The code threw an exception." : `${titleOf(violation)} is violated.`}
        </b>{" "}
        {violation.sentence}
        {removedCalls.length > 0 && (
          <small>
            {" "}
            This run omits {counted(removedCalls.length, "call")} of the workload:{" "}
            {removedCalls.slice(0, callsNamedMax).join(", ")}
            {removedCalls.length > callsNamedMax ? " …" : "."}
          </small>
        )}
        {request !== null && request.faults.length > 0 && (
          <small> This run has injected faults, which may exceed what the protocol claims to tolerate.</small>
        )}
      </p>
      {origin === "seed" && request?.violates !== undefined && isShrunk(request) && (
        <Button onClick={() => store.start(originalOf(request, search !== null), "original run")}>Original run</Button>
      )}
      {origin === "seed" && search === null && (
        <Button onClick={() => minimize(store, violation.property)}>Minimize</Button>
      )}
      {(origin === "seed" || origin === "steps") && store.nearest.value === null && (
        <Button onClick={() => compare(store)}>Compare with a run that holds</Button>
      )}
    </div>
  );
};
