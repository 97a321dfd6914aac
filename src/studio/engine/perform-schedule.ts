import { hashPlain, toHex } from "../../model/index.ts";
import { followSchedule, keepUndecided } from "../../tools/explorer/index.ts";
import { type Prepared, replayString } from "../../tools/simulator/index.ts";
import { withViolation } from "../../tools/trace/index.ts";
import type { PerformedRun } from "./perform-run.ts";
import { recordedRun } from "./recorded-run.ts";
import { type RunRequest, sourceOf } from "./run-request.ts";

/** The run in which an adversary keeps the processes undecided for as long as it can. */
export const adversaryRequest = (prepared: Prepared, request: RunRequest): RunRequest => {
  const { steps, loopFrom } = keepUndecided(prepared, {});
  return { ...request, schedule: { steps, loopFrom } };
};

/** Shows a run whose events an adversary ordered, so that the processes stay undecided. */
export const performSchedule = (prepared: Prepared, request: RunRequest, code: string): PerformedRun => {
  const { scenario, model, parameters, setup } = prepared;
  const { schedule } = request;
  const { run, fairness, steps, loopFrom } = followSchedule(prepared, schedule!, code);
  const { id, kind } = setup.properties.find((property) => property.id === setup.adversary!.violates)!;
  const isForever = fairness !== null && loopFrom !== null;
  const repeated = steps.length - (loopFrom ?? 0);
  const clause =
    repeated === 0
      ? "Nothing more happens, and no process has decided."
      : `The last ${repeated} events repeat forever, and no process decides, although the schedule is fair.`;
  const violation = { property: id, kind, clause, events: run.faulty, loop: run.loop };
  const recorded = recordedRun(isForever ? withViolation(run.trace, violation) : run.trace, scenario.title);
  const { violated: property } = recorded.summary;
  const replay = replayString({
    scenario: scenario.id,
    code,
    model,
    parameters,
    source: sourceOf(request),
    property,
    schedule,
  });
  return {
    ...recorded,
    isTimed: false,
    summary: { ...recorded.summary, origin: "adversary", request, replay, hash: toHex(hashPlain(0, run.trace.events)) },
  };
};
