import { equal } from "../../../model/index.ts";
import type { Verdict } from "../../checkers/index.ts";
import { countedEvents } from "../../trace/index.ts";
import { runSteps } from "../replay/scripted-run.ts";
import { type Prepared, prepare } from "../scenario/prepare.ts";
import type { AnyScenario } from "../scenario/scenario.ts";
import { UsageError } from "../scenario/usage-error.ts";

/**
 * Corrects the verdict on a property that the campaign did not violate, but that a story is known to violate
 * (`Property.refutedBy`). If the campaign has the story's model and parameters, the verdict becomes "violated".
 * Otherwise it becomes "unknown", because the story may be an unfair run under those settings.
 */
export const withKnownCounterexample = (prepared: Prepared, verdict: Verdict): Verdict => {
  const { scenario, setup, model, parameters, mutant } = prepared;
  const name = setup.properties.find(({ id }) => id === verdict.property)?.refutedBy;
  if (name === undefined || verdict.verdict === "violated" || mutant !== undefined) return verdict;
  const story = [scenario.tellingRun, ...(scenario.moreTellingRuns ?? [])].find((one) => one?.name === name);
  if (story === undefined)
    throw new UsageError(`property ${verdict.property} is refuted by "${name}", but ${scenario.id} has no such story`);
  const own = prepare(scenario as unknown as AnyScenario, story.parameters, story.model);
  const command = `npx quorate run ${scenario.id} --story ${name}`;
  const { notTried: _notTried, ...rest } = verdict;
  if (!equal(own.model, model) || Object.entries(own.parameters).some(([key, value]) => parameters[key] !== value))
    return { ...rest, verdict: "unknown", clause: `with other settings a known run violates it: ${command}` };
  const script = { steps: story.scenes.flatMap(({ steps }) => steps), decisions: story.decisions ?? [] };
  const { result } = runSteps(prepared, script, false, { trace: true, stopAtViolation: verdict.property });
  const violation = result.violations.find(({ property }) => property === verdict.property);
  if (violation === undefined) return verdict;
  const strength = { by: "counterexample", events: countedEvents(result.trace!.events) } as const;
  return {
    ...rest,
    verdict: "violated",
    strength,
    story: name,
    clause: `${violation.clause}. See the run: ${command}`,
  };
};
