import type { SystemModel } from "../../../model/index.ts";
import type { Outcome } from "../../../tools/checkers/index.ts";

type Settings = { readonly [name: string]: string };

/** A problem, and a scenario of three processes that solves it. */
export interface Problem {
  readonly name: string;
  readonly scenario: string;
  /**
   * The scenario to search in the asynchronous model. It runs the protocol, or the broadcast that the protocol depends
   * on, against an adversarial scheduler.
   */
  readonly againstAdversary?: string;
  /** The model to start from. Default: reliable links and crash-stop processes. */
  readonly model?: Partial<SystemModel>;
  /** The settings with which f processes may stay down, if the scenario has no parameter `f`. */
  readonly settings?: (f: number) => Settings;
}

/** From the most demanding problem to the least. */
export const problems: readonly Problem[] = [
  {
    name: "atomic commit, two-phase",
    scenario: "commit/two-phase",
    model: { nodes: "crash-recovery" },
    settings: (f) => ({ nonBlocking: String(f > 0) }),
  },
  { name: "atomic commit, non-blocking", scenario: "commit/total-order", againstAdversary: "models/reduction" },
  { name: "consensus", scenario: "consensus/paxos", againstAdversary: "consensus/flp" },
  { name: "total-order broadcast", scenario: "broadcast/total-order-consensus", againstAdversary: "models/reduction" },
  { name: "linearizable register", scenario: "registers/abd" },
  { name: "causal broadcast", scenario: "broadcast/causal-waiting" },
  { name: "FIFO broadcast", scenario: "broadcast/fifo" },
  { name: "eventual consistency", scenario: "convergence/counter" },
];

/** One search: a problem in one model. */
export interface ModelStep {
  readonly problem: Problem;
  /** What this step adds to the model before it. */
  readonly kind: "crashes" | "asynchrony" | "forgery";
  /** How many of the three processes may stay down. */
  readonly f: number;
  readonly scenario: string;
  readonly model: SystemModel;
  readonly set: Settings;
}

/** A step with its result. */
export interface SearchedStep extends ModelStep {
  readonly verdict: Outcome;
}

/**
 * A problem takes at most four steps: two with different numbers of crashes, one with asynchrony and one with forgery.
 */
export const stepsMax = 4;

const stepOf = (problem: Problem, kind: ModelStep["kind"], f: number): ModelStep => {
  const model: SystemModel = {
    network: kind === "forgery" ? "arbitrary" : "reliable",
    nodes: "crash-stop",
    timing: kind === "crashes" ? "eventually-synchronous" : "asynchronous",
    ...problem.model,
  };
  const step = { problem, kind, f, model };
  // The adversary may crash one process.
  if (kind === "asynchrony" && f === 1 && problem.againstAdversary !== undefined)
    return { ...step, scenario: problem.againstAdversary, set: {} };
  return { ...step, scenario: problem.scenario, set: problem.settings?.(f) ?? { f: String(f) } };
};

/**
 * The step with the weakest model in which the problem was solved. Undefined if any verdict is unknown, because the
 * problem might then be solvable in a weaker model.
 */
export const weakestOf = <S extends SearchedStep>(steps: readonly S[]): S | undefined =>
  steps.some(({ verdict }) => verdict === "unknown") ? undefined : steps.findLast(({ verdict }) => verdict === "holds");

/**
 * The next search, or undefined if none is left. The first two steps find the most crashes that the protocol tolerates
 * under partial synchrony. The third removes the bound on delays. If no step has broken the protocol, the fourth lets
 * the network forge messages.
 */
export const nextStep = (problem: Problem, steps: readonly SearchedStep[]): ModelStep | undefined => {
  const [first] = steps;
  if (first === undefined) return stepOf(problem, "crashes", 1);
  if (steps.length === 1 && first.verdict !== "unknown")
    return stepOf(problem, "crashes", first.verdict === "holds" ? 2 : 0);
  const weakest = weakestOf(steps);
  if (weakest === undefined || steps.length >= stepsMax) return undefined;
  if (steps.length === 2) return stepOf(problem, "asynchrony", weakest.f);
  return steps.every(({ verdict }) => verdict === "holds") ? stepOf(problem, "forgery", weakest.f) : undefined;
};
