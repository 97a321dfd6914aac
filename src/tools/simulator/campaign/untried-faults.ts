import { declaredFaults } from "../faults/declared-faults.ts";
import { isCandidate } from "../faults/fault.ts";
import { behaviourOf, isOfPartition } from "../faults/fault-names.ts";
import { crashesRecover } from "../faults/fault-plan.ts";
import { faultyRound, searchesByRound } from "../faults/rounds/round-runs.ts";
import type { Prepared } from "../scenario/prepare.ts";
import type { CampaignTotals } from "./campaign-totals.ts";

/** Faults that cannot occur unless a message is sent. */
const messageFaults: ReadonlySet<string> = new Set([
  "loss",
  "duplicate",
  "forgery",
  "severed",
  "queue full",
  "partition cut",
]);
const writeFaults: ReadonlySet<string> = new Set(["unsynced write lost", "step torn apart", "failed write"]);

/** The declared faults that could have occurred but have not in any random run so far. */
export const untriedFaults = (prepared: Prepared, totals: CampaignTotals): readonly string[] =>
  declaredFaults(prepared).filter((fault) => {
    if (totals.faultCounts.has(fault)) return false;
    if (writeFaults.has(fault))
      return totals.writes.some((count, node) => count > 0 && isCandidate(prepared.setup.faults, node));
    return totals.deliveries > 0 || !messageFaults.has(fault);
  });

/** Says why a random search drew no faults per round. Returns null if it did, or if they don't apply. */
export const untriedRounds = (prepared: Prepared, { hasRounds, faultCounts }: CampaignTotals): string | null => {
  const { setup, model, scenario } = prepared;
  const { roundOf } = setup;
  if (roundOf === undefined && model.nodes === "byzantine" && scenario.model.nodes === "byzantine")
    return 'faults per round, which attack view changes. In the setup, name the field that has a message\'s round, as in roundOf: "view", or write roundOf: null if there are no rounds';
  if (!searchesByRound(prepared) || faultCounts.has(faultyRound)) return null;
  if (hasRounds) return "faults per round, which need more runs";
  return typeof roundOf === "string"
    ? `faults per round, because no message has a number in a field "${roundOf}". Correct roundOf in the setup`
    : "faults per round, because roundOf returned no number for any message, or threw. Correct it in the setup";
};

/** Names untried faults in a verdict. Returns null if there are none. */
export const neverInjectedText = (faults: readonly string[]): string | null =>
  faults.length === 0 ? null : `faults that were never injected: ${faults.join(", ")}`;

/**
 * Faults that an exhaustive search covers without injecting them: it tries every delay, and every effect of a crash.
 */
const isCoveredImplicitly = (fault: string): boolean =>
  isOfPartition(fault) || ["pause", "slow", "slow-disk", "unsynced write lost", "step torn apart"].includes(fault);

/**
 * Whether a search must try crashes. In a Byzantine model it normally need not, because a silent traitor behaves like a
 * crashed process.
 */
const mayCrash = ({ model, setup }: Prepared): boolean => {
  if (setup.faults?.crashes !== undefined) return setup.faults.crashes > 0;
  return crashesRecover(model, setup.faults) || (model.nodes === "crash-stop" && setup.f !== 0);
};

const untriedInModel = (prepared: Prepared, tried: ReadonlySet<string>): string | null => {
  const { model, setup, dials } = prepared;
  if (mayCrash(prepared) && !tried.has("crash")) return "crashes were not tried";
  if (model.network !== "reliable" && dials.loss > 0 && !tried.has("loss")) return "losses were not tried";
  const hasVocabulary = (setup.vocabulary ?? []).length > 0;
  const onlyReplayed = "only replayed messages, because the scenario has no vocabulary";
  if (model.nodes === "byzantine") {
    if (!tried.has("byzantine")) return "traitors were not tried";
    if (!hasVocabulary) return `traitors ${onlyReplayed}`;
  }
  if (model.network !== "arbitrary" || dials.forgery === 0) return null;
  if (!tried.has("forgery")) return "forged messages were not tried";
  return hasVocabulary ? null : `forgers ${onlyReplayed}`;
};

/**
 * Describes a fault that the scenario allows but an exhaustive search did not try, or returns null. If there is such a
 * fault, no verdict can be "holds". `tried` lists the faults that the search allowed at every step, named as in
 * `declaredFaults`.
 */
export const untriedExhaustively = (prepared: Prepared, tried: ReadonlySet<string>): string | null => {
  // `untriedInModel` handles crashes and traitors. A traitor with a vocabulary covers every traitor behaviour, and a
  // silent traitor covers a crash.
  const isLeftOut = (fault: string): boolean =>
    !tried.has(fault) && !isCoveredImplicitly(fault) && fault !== "crash" && behaviourOf(fault) === undefined;
  return untriedInModel(prepared, tried) ?? neverInjectedText(declaredFaults(prepared).filter(isLeftOut));
};
