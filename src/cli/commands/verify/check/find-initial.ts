import {
  HistoryError,
  HistoryFormatError,
  type RecordedHistory,
  type RecordedVerdict,
  type ToldCulprit,
} from "../../../../tools/checkers/index.ts";
import { InitialValueError } from "../../../../tools/checkers/models/history-model.ts";
import {
  initialCandidates,
  initialCandidatesOfTransactions,
} from "../../../../tools/checkers/recorded/initial-candidates.ts";
import { initialOption } from "./check-options.ts";
import { isOfTransactions, isWorkload } from "./checkable.ts";
import { type Budget, type Claim, holdHistory } from "./hold-history.ts";

const candidatesMax = 4;
/** A longer value would be of no use on a command line. */
const lengthMax = 2_000;
/** The search for each candidate has this many steps, and more for each operation. */
const stepsMin = 200_000;
const stepsPerOperation = 20;

const candidatesOf = (history: RecordedHistory, claim: Claim, culprit: ToldCulprit): readonly unknown[] => {
  const { model, object, consistency } = claim;
  if (isWorkload(model) && isOfTransactions(consistency)) return initialCandidatesOfTransactions(history, model);
  return object === undefined ? [] : initialCandidates(history, object, culprit);
};

/** Runs `work`, for which a guess that the model or the history refuses is just a wrong guess. */
const unlessRefused = <Result>(work: () => Result): Result | undefined => {
  try {
    return work();
  } catch (thrown) {
    if ([InitialValueError, HistoryError, HistoryFormatError].some((kind) => thrown instanceof kind)) return undefined;
    throw thrown;
  }
};

/**
 * Looks for a value of `--initial` with which a violated history holds, and returns it as JSON. All guesses together
 * stay within `budget.seconds`.
 */
export const findInitial = (
  history: RecordedHistory,
  claim: Claim,
  { culprit }: RecordedVerdict,
  budget: Budget,
): string | undefined => {
  if (culprit === undefined) return undefined;
  const endMs = performance.now() + budget.seconds * 1_000;
  const texts = new Set(unlessRefused(() => candidatesOf(history, claim, culprit))?.map((one) => JSON.stringify(one)));
  texts.delete(JSON.stringify(budget.initial ?? null));
  const stepsMax = stepsMin + stepsPerOperation * history.operations.length;
  return [...texts].slice(0, candidatesMax).find((text) => {
    const seconds = (endMs - performance.now()) / 1_000;
    if (seconds <= 0 || text.length > lengthMax) return false;
    const guess = { ...budget, seconds, stepsMax, initial: initialOption(text) };
    return unlessRefused(() => holdHistory(history, claim, guess))?.verdict === "holds";
  });
};
