import type { Verdict } from "../check/index.ts";
import type { KnownBug } from "../lab/catalog/bugs.ts";
import type { CampaignResult, Prepared } from "../simulate/index.ts";
import {
  type AdversaryFinding,
  type AdversaryReport,
  searchAdversary,
  violationBy,
  withAdversary,
} from "./adversary-search.ts";
import { afterThrowing } from "./after-throwing.ts";
import { drawViolation, rowsShownOfMany } from "./draw-violation.ts";
import { drawnOptions } from "./drawn-options.ts";
import type { Drawing, DrawnViolation, RunReport } from "./reports.ts";

// `quorate/testing` imports this module, so it must not load the scenarios of the lab.

interface Task {
  readonly drawing: Drawing;
  readonly code: string;
  readonly exhaustive: boolean;
}

/** A hash as eight hexadecimal digits. */
export const hashText = (hash: number): string => (hash >>> 0).toString(16).padStart(8, "0");

/** Sorts the violations that the known bug is expected to cause first, the shortest before the others. */
export const ordered = (
  { verdicts, counterexamples }: CampaignResult,
  bug: KnownBug | undefined,
): readonly Verdict[] => {
  if (bug === undefined) return verdicts;
  const rank = ({ property }: Verdict): number =>
    (counterexamples.get(property)?.events ?? 0) + (bug.violates.includes(property) ? 0 : 1e9);
  return verdicts.toSorted((a, b) => rank(a) - rank(b));
};

const drawn = (prepared: Prepared, result: CampaignResult, task: Task, bug: KnownBug | undefined): DrawnViolation[] =>
  ordered(result, bug).flatMap(({ property, name, kind, replay }) => {
    const counterexample = result.counterexamples.get(property);
    if (counterexample?.result.trace == null) return [];
    const { violation, slice, result: run } = counterexample;
    return [
      {
        property,
        name,
        clause: violation.clause,
        diagram: drawViolation(run.trace!, slice, violation.events, task.drawing, rowsShownOfMany, {
          clause: violation.clause,
          kind,
        }),
        replay,
        drawn: drawnOptions(prepared, counterexample.source),
      },
    ];
  });

/** Lets the adversary of a scenario order its events, where delays have no bound. */
export const againstAdversary = (prepared: Prepared, task: Task, beat: () => void): AdversaryFinding | undefined => {
  const { setup, model } = prepared;
  if (setup.adversary === undefined || model.timing !== "asynchronous" || task.exhaustive) return undefined;
  return searchAdversary(prepared, { drawing: task.drawing, code: task.code, beat });
};

/** The verdicts of a campaign, with a diagram of each violation. */
export const campaignReport = (
  prepared: Prepared,
  result: CampaignResult,
  task: Task,
  adversary: AdversaryReport | undefined,
  bug?: KnownBug,
): Omit<RunReport, "scenario" | "title" | "seconds"> => {
  const violates = prepared.setup.adversary?.violates ?? "";
  return {
    model: result.model,
    parameters: result.parameters,
    seed: result.seed,
    runs: result.runs,
    exhaustive: task.exhaustive,
    hash: hashText(result.hash),
    verdicts: withAdversary(afterThrowing(result.verdicts), adversary, violates),
    violations: [
      ...drawn(prepared, result, task, bug),
      ...(adversary?.wins === true ? [violationBy(adversary, violates)] : []),
    ],
    ...(adversary?.wins === false ? { adversary } : {}),
    struck: [...result.struck],
  };
};
