import { existsSync, realpathSync } from "node:fs";
import { nearest, quoteBack } from "../../../../model/text/nearest.ts";
import {
  checkRecorded,
  checkRecordedTransactions,
  guessModel,
  type HistoryModel,
  hasIntervals,
  historyModels,
  ownModel,
  type RecordedHistory,
  type RecordedVerdict,
  type ToldOperation,
  tellRecorded,
  tellRecordedTransactions,
} from "../../../../tools/checkers/index.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { checkableModels, isOfObjects, isOfTransactions, isWorkload } from "./checkable.ts";
import { isSpecificationFile, loadSpecification } from "./user-specification.ts";

/** What a history is checked against. */
export interface Claim {
  readonly model: string;
  /** Undefined if the model is only a transaction workload. */
  readonly object: HistoryModel | undefined;
  readonly consistency: string;
  /** Explanations, if the chosen model is weaker than the one that the history's functions suggest. */
  readonly notes: readonly string[];
}

/** Steps for shrinking a counterexample: a few seconds, however long the search took. */
const explainStepsMax = 2_000_000;

/** Limits and assumptions of a check. */
export interface Budget {
  readonly seconds: number;
  readonly bytesMax: number;
  /** Limits the search, and the shrinking of its counterexample. By default only time and memory limit the search. */
  readonly stepsMax?: number;
  /** Initial value of the object; undefined for the model's default. */
  readonly initial: unknown;
  /** Assumptions about each key, for transactions on registers. */
  readonly sequentialKeys: boolean;
  readonly linearizableKeys: boolean;
}

/** Matches the folder of a Maelstrom run (store/WORKLOAD/TIME) whose workload only requires replicas to converge. */
const convergingRun = /(?:^|[\\/])(g-counter|pn-counter|g-set)[\\/](?:\d{8}T[^\\/]+|latest)(?:[\\/][^\\/]+)?$/;

const realPathOf = (path: string): string => (existsSync(path) ? realpathSync(path) : path);

const guessed = (
  history: RecordedHistory,
  path: string,
): { readonly model: string; readonly notes: readonly string[] } => {
  const model = guessModel(history);
  const plain = /^(?:g-)?(counter|set)$/.exec(model)?.[1];
  const workload = plain === model ? convergingRun.exec(realPathOf(path))?.[1] : undefined;
  if (plain === undefined || (plain === model && workload === undefined)) return { model, notes: [] };
  const why = workload === undefined ? "reads are marked as final" : `the folder names the workload ${workload}`;
  const converging = workload?.replace("pn-", "g-") ?? model;
  return {
    model: converging,
    notes: [`${why}, so earlier reads may be stale: --model ${converging.slice(2)} checks all of them`],
  };
};

/** The model and consistency from the command line; what is missing is detected from the history. */
export const claimOf = async (
  history: RecordedHistory,
  { model: named, consistency }: { readonly model?: string; readonly consistency?: string },
  path: string,
): Promise<Claim> => {
  const { model, notes } = named === undefined ? guessed(history, path) : { model: named, notes: [] };
  const object = isSpecificationFile(model)
    ? ownModel(history, await loadSpecification(model))
    : historyModels.find(({ name }) => name === model);
  if (object === undefined && !isWorkload(model)) {
    const near = nearest(model, checkableModels);
    const hint = near === undefined ? "" : ` Did you mean "${near}"?`;
    throw usage(
      `there is no model ${quoteBack(model)}.${hint} Use one of ${checkableModels.join(", ")}, or your own file.`,
    );
  }
  const usual = isWorkload(model) ? "strict-serializable" : (object?.usual ?? "linearizable");
  return { model, object, consistency: consistency ?? usual, notes: consistency === undefined ? notes : [] };
};

const expiryOf = ({ seconds }: Budget): (() => boolean) => {
  const started = performance.now();
  return () => performance.now() - started > seconds * 1_000;
};

const holdObject = (
  history: RecordedHistory,
  { model, object, consistency }: Claim,
  budget: Budget,
): RecordedVerdict => {
  const isOfIntervals = consistency === "interval" || consistency === "final-interval";
  if (isOfIntervals && (object === undefined || !hasIntervals(object)))
    throw usage(`${model} cannot be checked for ${consistency}: that applies to a set or a counter.`);
  if (object === undefined || !isOfObjects(consistency)) {
    const why = isOfTransactions(consistency)
      ? `${consistency} applies to transactions: --model list-append or rw-register`
      : isOfObjects(consistency)
        ? `${model} applies to transactions: for example --consistency serializable`
        : `${consistency} applies to a trace file`;
    throw usage(`${model} cannot be checked for ${consistency}: ${why}.`);
  }
  return checkRecorded(history, object, {
    consistency,
    ...(budget.initial === undefined ? {} : { initial: budget.initial }),
    stepsMax: budget.stepsMax ?? Number.MAX_SAFE_INTEGER,
    bytesMax: budget.bytesMax,
    explainStepsMax: Math.min(explainStepsMax, budget.stepsMax ?? explainStepsMax),
    expired: expiryOf(budget),
  });
};

/** Checks a history. */
export const holdHistory = (history: RecordedHistory, claim: Claim, budget: Budget): RecordedVerdict =>
  isWorkload(claim.model) && isOfTransactions(claim.consistency)
    ? checkRecordedTransactions(history, claim.model, claim.consistency, {
        expired: expiryOf(budget),
        bytesMax: budget.bytesMax,
        initial: budget.initial,
        sequentialKeys: budget.sequentialKeys,
        linearizableKeys: budget.linearizableKeys,
      })
    : holdObject(history, claim, budget);

/** All operations of a history as text. */
export const tellHistory = (
  history: RecordedHistory,
  { model, object, consistency }: Claim,
): readonly ToldOperation[] => {
  if (isWorkload(model) && isOfTransactions(consistency)) return tellRecordedTransactions(history, model);
  return object === undefined ? [] : tellRecorded(history, object);
};
