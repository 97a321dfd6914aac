import type { Verdict } from "../checkers/index.ts";
import { thrownId } from "../checkers/properties/thrown-id.ts";
import { type Counterexample, type Prepared, runCampaign } from "../simulator/index.ts";
import type { Drawing, DrawnViolation } from "./draw-violation.ts";
import { drawCounterexample } from "./explain/observe-run.ts";

/** The number of runs to search. A few are enough, because a module that changes a sent value does so in most runs. */
const runsMax = 20;
const eventsMax = 3_000;
const shrinkRunsMax = 200;

interface ChangedMessage {
  readonly verdict: Verdict;
  readonly violation: DrawnViolation;
}

/**
 * Searches for a run in which a module changes a value after it sent, wrote or indicated it. An exhaustive search can't
 * see that: it stores messages and local states separately, so the change is lost.
 */
export const findChangedMessage = (prepared: Prepared, code: string, drawing: Drawing): ChangedMessage | undefined => {
  const { counterexamples, verdicts } = runCampaign(prepared, {
    runs: runsMax,
    eventsMax,
    shrinkRunsMax,
    code,
    cover: "outside",
    first: thrownId,
  });
  const verdict = verdicts.find(({ property }) => property === thrownId);
  const found: Counterexample | undefined = counterexamples.get(thrownId);
  if (verdict === undefined || found?.violation.isChangeAfterSending !== true) return undefined;
  const { clause } = found.violation;
  const diagram = drawCounterexample(prepared, found, drawing, { eventsMax, cover: "outside" });
  return { verdict, violation: { property: thrownId, clause, diagram, replay: verdict.replay } };
};
