// What theory expects of a scenario of the lab in each system model.

import { isAtMostAsWeakAs, programOf, type SystemModel } from "../../../model/index.ts";
import type { Outcome } from "../../../tools/checkers/index.ts";
import { type AnyScenario, declaredFaults, type Prepared, prepare } from "../../../tools/simulator/index.ts";
import { type Claim, claimedModels, isClaimed, isSameModel, modelsAround, oneStepBelow } from "./claimed-models.ts";
import { theoryExceptions, type WantedRun, type Weakening } from "./theory-exceptions.ts";

export interface Expectation {
  readonly expected: "holds" | "violated" | "no claim";
  readonly reason?: string;
  /** Requirements for the stored run. Absent if no violation is expected, or if only an endless run can show it. */
  readonly run?: WantedRun;
}

/**
 * The expectation that follows from the claimed models alone. It is used for a user's scenario, and for a scenario with
 * changed settings.
 */
export const expectationByClaim = (claim: Claim, model: SystemModel): Expectation => ({
  expected: isClaimed(claim, model) ? "holds" : "no claim",
});

/** The expectation with its reason; empty if it has none. */
export const theoryText = ({ expected, reason }: Expectation): string =>
  reason === undefined ? "" : `${expected === "violated" ? "Theory expects a violation." : "No claim."} ${reason}`;

const needsKnownBound = "It relies on a known bound on delays.";

/** Why a protocol breaks one step below the weakest model that it claims. */
const reasons: { readonly [W in Weakening]?: string } = {
  "fair-loss": "It assumes that no message is lost or duplicated.",
  arbitrary: "It trusts the network not to forge messages.",
  "crash-recovery": "It assumes that a crashed process never returns without its memory.",
  byzantine: "It trusts every process.",
  "eventually-synchronous": needsKnownBound,
  "unknown-bound": needsKnownBound,
  asynchronous: "Without a bound on delays, no timeout is long enough.",
};

const dials = ["network", "nodes", "timing"] as const;

const weakeningOf = (claim: Claim, step: SystemModel): Weakening => {
  const claimed = claimedModels(claim).find((model) => oneStepBelow(model).some((one) => isSameModel(one, step)))!;
  return step[dials.find((dial) => step[dial] !== claimed[dial])!];
};

/** Why the weaker model adds no fault to this scenario. */
const whyUnaffected = (prepared: Prepared, weakening: Weakening): string | undefined => {
  const sends = prepared.setup.processes.some(({ stack }) => programOf(stack).channels.names.length > 0);
  if (weakening === prepared.model.network && !sends) return "No process sends a message in this scenario.";
  const recovers = declaredFaults(prepared).includes("recovery");
  return weakening === "crash-recovery" && !recovers ? "No process restarts in this scenario." : undefined;
};

/**
 * The violation that FLP predicts. It has no stored run, because it takes an endless schedule chosen by an adversary.
 * The scenario named in `adversaryIn` shows that schedule.
 */
const flp: Expectation = {
  expected: "violated",
  reason: "Without a bound on delays, some schedule prevents consensus forever (FLP).",
};

const needsConsensus = ({ model, setup }: Prepared): boolean =>
  model.timing === "asynchronous" &&
  setup.adversaryIn !== undefined &&
  setup.properties.some(({ kind }) => kind === "liveness");

const oneStepOutside = (scenario: AnyScenario, step: SystemModel): Expectation => {
  const prepared = prepare(scenario, {}, step);
  if (needsConsensus(prepared)) return flp;
  const weakening = weakeningOf(scenario, step);
  const exception = theoryExceptions[scenario.id]?.[weakening];
  if (exception?.kind === "no claim") return { expected: "no claim", reason: exception.reason };
  if (exception?.kind === "endless") return { expected: "violated", reason: exception.reason };
  const unaffected = whyUnaffected(prepared, weakening);
  if (unaffected !== undefined) return { expected: "no claim", reason: unaffected };
  return { expected: "violated", reason: reasons[weakening]!, run: exception ?? { set: {} } };
};

/**
 * A scenario claims its weakest models, so one step below them a violation is expected, unless a rule or a listed
 * exception says otherwise. What is violated in one model is violated in every weaker one.
 */
export const expectationOf = (scenario: AnyScenario, model: SystemModel): Expectation => {
  if (isClaimed(scenario, model))
    return model.timing === "asynchronous" && needsConsensus(prepare(scenario, {}, model))
      ? flp
      : { expected: "holds" };
  const steps = modelsAround(scenario, false).filter((step) => !isClaimed(scenario, step));
  if (steps.some((step) => isSameModel(step, model))) return oneStepOutside(scenario, model);
  const stronger = steps.filter((step) => isAtMostAsWeakAs(step, model)).map((step) => oneStepOutside(scenario, step));
  const { reason } = stronger.find(({ expected }) => expected === "violated") ?? {};
  return reason === undefined ? { expected: "no claim" } : { expected: "violated", reason };
};

export type Finding = Outcome | "not refuted";

/**
 * Turns "holds" into "not refuted" unless theory expects the cell to hold, since the runs may have missed a violation.
 */
export const findingOf = (outcome: Outcome, { expected }: Expectation): Finding =>
  outcome === "holds" && expected !== "holds" ? "not refuted" : outcome;
