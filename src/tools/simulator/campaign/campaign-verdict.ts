import type { AnyProperty, Strength, Verdict } from "../../checkers/index.ts";
import { thrownId } from "../../checkers/properties/thrown-id.ts";
import { eventLimitText, stormText } from "../engine/liveness.ts";
import { isTooHard } from "../engine/recorder.ts";
import { declaredFaults } from "../faults/declared-faults.ts";
import { behaviourOf } from "../faults/fault-names.ts";
import { replayString } from "../replay/replay-string.ts";
import { neverCheckedClause } from "../scenario/never-checked.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { CampaignTotals } from "./campaign-totals.ts";
import { type Enumeration, faultsTriedBy } from "./exhaustive-runs.ts";
import { runsToCover } from "./fault-coverage.ts";
import type { Counterexample } from "./shrink.ts";
import { neverInjectedText, untriedExhaustively, untriedFaults, untriedRounds } from "./untried-faults.ts";

/** The implicit property that no handler throws. It is listed only if it was violated. */
export const implicitProperties = (
  totals: CampaignTotals,
): readonly { readonly id: string; readonly kind: "safety"; readonly text: string }[] =>
  totals.violatingRuns.has(thrownId) ? [{ id: thrownId, kind: "safety", text: "No handler throws." }] : [];

const unknownClause = (
  id: string,
  prepared: Prepared,
  totals: CampaignTotals,
  enumeration: Enumeration | null,
): string => {
  const exercised = totals.exercised.get(id) ?? 0;
  const overdue = totals.overdue.get(id);
  if (exercised === 0 && totals.unjudged.has(id)) {
    const ended = totals.truncatedRuns > 0 ? eventLimitText : "ended early";
    return `never checked: every run in which its premise occurred ${ended} or had more than f failed processes`;
  }
  if (exercised === 0) return neverCheckedClause(prepared, id);
  if (overdue === undefined)
    return enumeration === null
      ? `some runs ${eventLimitText} before they finished`
      : "the search ended before it had tried every run without faults";
  if (isTooHard(overdue)) return overdue.clause;
  const runs = overdue.runs === 1 ? "one run" : `${overdue.runs} runs`;
  return `the liveness timeout ended ${runs} too early to tell, but a longer timeout may decide it: ${overdue.clause}`;
};

/** Whether the event limit is the reason that `unknownClause` gives. */
const isCutByEventLimit = (id: string, totals: CampaignTotals, enumeration: Enumeration | null): boolean => {
  if ((totals.exercised.get(id) ?? 0) === 0) return totals.unjudged.has(id) && totals.truncatedRuns > 0;
  const overdue = totals.overdue.get(id);
  return overdue === undefined ? enumeration === null : overdue.reachedEventLimit === true;
};

/** The verdict on one property, given the runs of a campaign. */
export const verdictOn = (
  { id, name, kind, text }: Pick<AnyProperty, "id" | "name" | "kind" | "text">,
  prepared: Prepared,
  totals: CampaignTotals,
  counterexample: Counterexample | undefined,
  { enumeration, code }: { readonly enumeration: Enumeration | null; readonly code: string },
): Verdict => {
  const exercised = totals.exercised.get(id) ?? 0;
  const optionalName = name === undefined ? {} : { name };
  const first = totals.violatingRuns.get(id)?.[0];
  if (first !== undefined) {
    const { events, violation, source } = counterexample ?? { ...first, violation: null };
    const replay = replayString({
      scenario: prepared.scenario.id,
      code,
      model: prepared.model,
      parameters: prepared.parameters,
      source,
      property: id,
      mutant: prepared.mutant,
    });
    return {
      property: id,
      ...optionalName,
      kind,
      text,
      verdict: "violated",
      strength: { by: "counterexample", events },
      exercised,
      clause:
        violation?.clause ??
        "violated in a run that cannot be reproduced: the protocol or the property is not deterministic",
      ...(violation?.isInExercise && { isInExercise: true }),
      replay,
    };
  }
  const { runs } = totals;
  const overdue = totals.overdue.get(id);
  const isUndecided = overdue !== undefined || (kind === "liveness" && totals.truncatedRuns > 0);
  const strength = strengthOf(totals, enumeration, isUndecided);
  const common = { property: id, ...optionalName, kind, text, strength, exercised } as const;
  if (strength.by === "budget" || exercised === 0) {
    const why = unknownClause(id, prepared, totals, enumeration);
    const unknown = { ...common, verdict: "unknown", clause: why } as const;
    if (!isCutByEventLimit(id, totals, enumeration)) return unknown;
    if (!totals.hasStorm) return { ...unknown, cutBy: "event limit" };
    return { ...unknown, clause: `${why}; ${stormText}`, cutBy: "message storm" };
  }
  const clause =
    enumeration === null
      ? neverInjectedText(untriedFaults(prepared, totals))
      : untriedExhaustively(prepared, faultsTriedBy(enumeration, totals));
  const holds = (caveats: Caveats): Verdict => ({
    ...common,
    verdict: "holds",
    ...withCaveat(withCaveat(caveats, prepared.setup.notTried ?? null), untriedLies(prepared, totals, enumeration)),
  });
  if (clause === null) return holds(kind === "liveness" ? livenessCaveats(prepared, enumeration) : {});
  // A very short campaign cannot be expected to inject every fault, so it only lists the missing ones.
  if (enumeration === null && runs < runsToCover) return holds({ notTried: clause });
  return { ...common, verdict: "unknown", clause };
};

const strengthOf = ({ runs }: CampaignTotals, enumeration: Enumeration | null, isUndecided: boolean): Strength => {
  if (isUndecided || enumeration?.level === null) return { by: "budget", runs };
  if (enumeration === null) return { by: "seeds", runs };
  const within = levelText(enumeration);
  return { by: "exhaustive", runs, ...(within === null ? {} : { within }) };
};

const upTo = (count: number, one: string, more: string): string => `at most ${count} ${count === 1 ? one : more}`;

/** Describes the fault bound of an exhaustive search. Returns null if the search covered every possible fault. */
const levelText = ({ level, coversAllFaults }: Enumeration): string | null => {
  if (level === null || coversAllFaults) return null;
  const { crashes, messages } = level;
  const parts = [
    ...(crashes > 0 ? [upTo(crashes, "crash", "crashes")] : []),
    ...(messages > 0
      ? [upTo(messages, "lost, duplicated or forged message", "lost, duplicated or forged messages")]
      : []),
  ];
  return parts.length === 0 ? "no fault" : parts.join(" and ");
};

/** Whether a crash-stop scenario omits `f`. Liveness is then checked only in runs without a crash. */
const omitsTolerance = ({ setup, model }: Prepared): boolean =>
  model.nodes === "crash-stop" && setup.f === undefined && setup.faults?.crashes === undefined;

const omittedToleranceText =
  "crashes: only runs without a crash were checked, because the scenario does not declare how many it tolerates (f)";

type Caveats = Pick<Verdict, "notTried" | "adversaryIn">;

const unfittedVocabularyText = "whether the vocabulary fits the protocol, which only explore checks";

const noTraitorText = "random lies: the simulator ran no traitor";

/**
 * Says so if the model is Byzantine, but `f` or the fault budget allows no traitor. A plain "holds" would wrongly
 * suggest that lies were tested. Otherwise a random search may have left out the faults per round.
 */
const untriedLies = (prepared: Prepared, totals: CampaignTotals, enumeration: Enumeration | null): string | null => {
  const isTreason = (fault: string): boolean => fault === "byzantine" || behaviourOf(fault) !== undefined;
  if (prepared.model.nodes === "byzantine" && !declaredFaults(prepared).some(isTreason)) return noTraitorText;
  if (enumeration === null) return untriedRounds(prepared, totals);
  return (prepared.setup.vocabulary ?? []).length > 0 ? unfittedVocabularyText : null;
};

const withCaveat = (caveats: Caveats, text: string | null): Caveats => {
  if (text === null) return caveats;
  return { ...caveats, notTried: caveats.notTried === undefined ? text : `${text}; ${caveats.notTried}` };
};

/** The caveats on a liveness property that held in every run. */
const livenessCaveats = (prepared: Prepared, enumeration: Enumeration | null): Caveats => {
  if (omitsTolerance(prepared)) return { notTried: omittedToleranceText };
  if (enumeration !== null || prepared.model.timing !== "asynchronous") return {};
  // With unbounded delays, an adversarial schedule may prevent progress that every random schedule makes.
  const { adversaryIn } = prepared.setup;
  const notTried = "adversarial schedules, which may delay any message for arbitrarily long";
  return adversaryIn === undefined ? { notTried } : { notTried, adversaryIn };
};
