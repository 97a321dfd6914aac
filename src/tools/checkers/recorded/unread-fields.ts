/*
 * A verdict rests only on the fields that the parser understood. These heuristics guess what an unread field may hold
 * (a key, an answer or an outcome), and check the history again under each guess. They may overlook such a field. They
 * can only change a verdict to undecided.
 */

import { isAttempt } from "../formats/completions.ts";
import { isQuery, mayReportState } from "../formats/function-names.ts";
import { HistoryFormatError } from "../formats/history-format-error.ts";
import { ignoreOption } from "../formats/ignored-fields.ts";
import { contentText } from "../formats/key-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { isTransaction, keyingOf } from "../models/keying.ts";
import { storedBy } from "./absent-values.ts";
import { answerFieldsIn, type FieldPath, fewCallsMax, fieldsIn, markedBy, textOf, valueAt } from "./field-marks.ts";
import { type Check, isAnswered, placeOf, unanswered } from "./other-readings.ts";
import type { RecordedVerdict } from "./recorded-verdict.ts";

type Operations = readonly RecordedOperation[];
type Outcome = RecordedVerdict["verdict"];

const listed = (names: readonly string[]): string => names.map((name) => JSON.stringify(name)).join(", ");

const claimOf = (what: string, names: readonly string[], remedy: string): string =>
  `${what} may be in ${listed(names)}, which was not read: ${remedy}`;

const ignoring = (fields: readonly string[]): string => {
  const names = [...new Set(fields)];
  return `if the ${names.length === 1 ? "field is" : "fields are"} irrelevant, give ${ignoreOption(...names)}`;
};

/**
 * Builds the message that `what` may be in unread fields. It offers two remedies: `remedy`, and ignoring the fields.
 */
export const misplaced = (what: string, fields: Iterable<string>, remedy: string): string => {
  const names = [...new Set(fields)];
  return `${claimOf(what, names, remedy)}; ${ignoring(names)}`;
};

/** What an unread field may mean. */
interface Guess {
  readonly field: string;
  readonly claim: string;
  /**
   * Rewrites a call according to this guess. `call` may already reflect other guesses, whereas `recorded` is the
   * original call.
   */
  apply(call: RecordedOperation, recorded: RecordedOperation): RecordedOperation;
}

const guessOf = (what: string, [field]: FieldPath, remedy: string, apply: Guess["apply"]): Guess => ({
  field,
  claim: claimOf(what, [field], remedy),
  apply,
});

const identifiesCalls = (path: FieldPath, texts: readonly string[]): boolean =>
  new Set(texts).size === texts.length &&
  (texts.length > fewCallsMax || (/^(?:id|column 1)$/i.test(path[0]) && texts.every((one) => /\d/.test(one))));

const keyAt = (call: RecordedOperation, path: FieldPath): unknown =>
  valueAt(call, path, "callExtras") ?? valueAt(call, path);

const mayBeKey = (path: FieldPath, operations: Operations, isPart: boolean): boolean => {
  const values = operations.map((one) => keyAt(one, path));
  if (!values.every((one) => typeof one === "string" || typeof one === "object" || Number.isInteger(one))) return false;
  // If the history already has keys, a numeric field is far more often a version or a count than a part of the key.
  if (isPart && values.some((one) => typeof one !== "string")) return false;
  // A key does not change between a call and its answer.
  const changes = (one: RecordedOperation, at: number): boolean =>
    textOf(valueAt(one, path) ?? values[at]) !== textOf(values[at]);
  const texts = values.map(textOf);
  return new Set(texts).size > 1 && !identifiesCalls(path, texts) && !operations.some(changes);
};

const keyGuesses = (history: RecordedHistory, verdict: Outcome): readonly Guess[] => {
  const { operations } = history;
  const keying = keyingOf(history);
  // If a history has keys and holds, do not split its keys further. Splitting by any field that varies would produce a
  // false violation.
  if (keying === "pairs" || (keying === "field" && verdict === "holds")) return [];
  const isPart = keying === "field" || operations.some(({ argument }) => isTransaction(argument));
  const what = keying === "none" ? "the key" : "a part of the key";
  const remedy = keying === "none" ? 'record it as "key"' : 'record all parts together as "key"';
  return fieldsIn(operations, "callExtras", "answerExtras")
    .filter((path) => mayBeKey(path, operations, isPart))
    .map((path) => guessOf(what, path, remedy, (call) => ({ ...call, key: [call.key ?? null, keyAt(call, path)] })));
};

const isQueryCall = ({ name = "" }: RecordedOperation): boolean => isQuery(name);

/**
 * Guesses that an unread field is the answer of the reads. The field must occur only in reads. In addition, either all
 * reads have null answers, or the field holds only values that were written.
 */
const answerGuesses = ({ operations }: RecordedHistory): readonly Guess[] => {
  const answered = operations.filter(isAnswered);
  const reads = answered.filter(isQueryCall);
  const paths = answerFieldsIn(reads).filter((path) =>
    answered.every((one) => isQueryCall(one) || valueAt(one, path) === undefined),
  );
  if (paths.length === 0) return [];
  const written = new Set([undefined, ...operations.flatMap(storedBy)].map(textOf));
  const isBlank = reads.every(({ result }) => result === null);
  return paths
    .filter((path) => isBlank || reads.every((one) => written.has(textOf(valueAt(one, path)))))
    .map((path) =>
      guessOf("the answers", path, 'record each answer as "value" or "output"', (call) =>
        isQueryCall(call) && valueAt(call, path) !== undefined
          ? { ...call, result: valueAt(call, path), isAbsent: false }
          : call,
      ),
    );
};

const outcomeGuess = (
  history: RecordedHistory,
  path: FieldPath,
  calls: Operations,
  end: (call: RecordedOperation) => RecordedOperation,
): readonly Guess[] => {
  if (calls.length === 0) return [];
  const marked = new Set(calls);
  const what = `the outcome of ${placeOf(history, calls)}`;
  return [guessOf(what, path, 'record it as "error" or "status"', (call, one) => (marked.has(one) ? end(call) : call))];
};

/**
 * Guesses that the calls marked by an unread field timed out. A timeout allows both success and failure, so these
 * guesses can only remove violations.
 */
const timeoutGuesses = (history: RecordedHistory): readonly Guess[] => {
  const answered = history.operations.filter(isAnswered);
  return answerFieldsIn(answered).flatMap((path) => outcomeGuess(history, path, markedBy(path, answered), unanswered));
};

/**
 * Guesses that the updates marked by an unread field failed. Only boolean fields are tried. Otherwise any field that
 * happens to mark an observed write, such as a retry count, would overturn the verdict.
 */
const failureGuesses = (history: RecordedHistory): readonly Guess[] => {
  const answered = history.operations.filter(isAnswered);
  const failed = (call: RecordedOperation): RecordedOperation => ({ ...call, outcome: "fail" });
  return answerFieldsIn(answered)
    .filter((path) => answered.some((one) => typeof valueAt(one, path) === "boolean"))
    .flatMap((path) => {
      const updates = markedBy(path, answered).filter((one) => !isQueryCall(one));
      const flagged = (flag: boolean): Operations => updates.filter((one) => valueAt(one, path) === flag);
      return [false, true].flatMap((flag) => outcomeGuess(history, path, flagged(flag), failed));
    });
};

/**
 * Checks the history under each combination of guesses. If one changes the verdict, returns a message that names only
 * the guesses needed for that change.
 */
const whyOverturned = (
  history: RecordedHistory,
  verdict: Outcome,
  combinations: readonly (readonly Guess[])[],
  check: Check,
): string | undefined => {
  const otherVerdict = (guesses: readonly Guess[]): RecordedVerdict | undefined => {
    if (guesses.length === 0) return undefined;
    const operations = history.operations.map((one) => guesses.reduce((call, guess) => guess.apply(call, one), one));
    try {
      const other = check({ ...history, operations });
      return other.verdict === verdict ? undefined : other;
    } catch (thrown) {
      // The guess does not fit the model.
      if (thrown instanceof HistoryFormatError) return undefined;
      throw thrown;
    }
  };
  for (const combination of combinations) {
    let needed = combination;
    let other = otherVerdict(combination);
    if (other === undefined) continue;
    // Drop the unneeded guesses in reverse order. Timeouts are listed last and can explain almost anything, so a more
    // specific guess is kept in preference to them.
    for (const guess of [...combination].reverse()) {
      const rest = needed.filter((one) => one !== guess);
      const without = otherVerdict(rest);
      if (without === undefined) continue;
      needed = rest;
      other = without;
    }
    const further = other.reason === undefined ? [] : [`with that reading, ${other.reason}`];
    return [...needed.map(({ claim }) => claim), ignoring(needed.map(({ field }) => field)), ...further].join("; ");
  }
  return undefined;
};

/**
 * Says why a violation may not be real. It tries each guess about the key, combined with each guess about the answers
 * and with all guesses about timeouts.
 */
const whyNoViolation = (
  history: RecordedHistory,
  keys: readonly (readonly Guess[])[],
  check: Check,
): string | undefined => {
  const answers = [...answerGuesses(history).map((guess) => [guess]), []];
  const timeouts = timeoutGuesses(history);
  const combinations = keys.flatMap((key) => answers.map((answer) => [...key, ...answer, ...timeouts]));
  return whyOverturned(history, "violated", combinations, check);
};

/** Detects a verdict that changes if unread fields are the key, or a part of it. */
export const misplacedKeys = (
  history: RecordedHistory,
  { verdict }: RecordedVerdict,
  check: Check,
): string | undefined => {
  const guesses = keyGuesses(history, verdict);
  if (guesses.length === 0) return undefined;
  const keys = guesses.map((guess) => [guess]);
  if (verdict === "holds") return whyOverturned(history, verdict, keys, check);
  return whyNoViolation(history, guesses.length > 1 ? [...keys, guesses] : keys, check);
};

/** Detects a violation that disappears if unread fields hold outcomes or answers. It makes no guesses about the key. */
export const misplacedOutcomes = (history: RecordedHistory, check: Check): string | undefined =>
  whyNoViolation(history, [[]], check);

/** Detects a history that no longer holds if an unread field is the answer of its reads, or says that calls failed. */
export const misplacedFailures = (history: RecordedHistory, check: Check): string | undefined => {
  const guesses = [...answerGuesses(history), ...failureGuesses(history)].map((guess) => [guess]);
  return whyOverturned(history, "holds", guesses, check);
};

const mayAnswer = ({ name = "" }: RecordedOperation): boolean => isAttempt(name) || mayReportState(name);

const lacksAnswer = ({ outcome, result, argument, isAbsent, hasNoResult }: RecordedOperation): boolean =>
  outcome === "ok" &&
  isAbsent !== true &&
  (hasNoResult === true ||
    result === null ||
    /^ok$/i.test(`${result}`) ||
    contentText(result) === contentText(argument));

const isRefusal = ({ outcome, error, result }: RecordedOperation): boolean =>
  outcome === "refused" || result === false || (outcome === "fail" && error === undefined);

/** Detects updates that were treated as merely acknowledged, although their answer may be in an unread field. */
export const misplacedResults = ({ operations }: RecordedHistory, isViolated: boolean): string | undefined => {
  const fields = answerFieldsIn(operations);
  if (fields.length === 0) return undefined;
  // A missing answer can cause a false violation only for a call such as a compare-and-set, which is then assumed to
  // have succeeded. For any other update, a missing answer can only hide a violation.
  const blank = operations.filter(
    (one) => mayAnswer(one) && lacksAnswer(one) && (!isViolated || isAttempt(one.name ?? "")),
  );
  if (blank.length === 0) return undefined;
  const answered = operations.filter(isAnswered);
  const others = answered.filter((one) => !mayAnswer(one));
  // If a refusal of some function was recognized anywhere in the history, assume that no unread field hides that
  // function's refusals.
  const refusing = new Set(operations.filter(isRefusal).map(({ name }) => name));
  const assumed = new Set(blank.filter(({ name }) => isAttempt(name ?? "") && !refusing.has(name)));
  const holdsAnswer = (path: FieldPath): boolean => {
    const textAt = (one: RecordedOperation): string => textOf(valueAt(one, path));
    const texts = answered.map(textAt);
    if (blank.some((one) => typeof valueAt(one, path) === "boolean")) return texts.some((text) => text !== "true");
    if (assumed.size > 0 && markedBy(path, answered).some((one) => assumed.has(one))) return true;
    if (others.length === 0 && (new Set(texts).size === 1 || identifiesCalls(path, texts))) return false;
    // If the field also varies among calls that have no answer to give, it is general information and not an answer.
    const usual = new Set(others.map(textAt));
    return usual.size <= 1 && blank.some((one) => valueAt(one, path) !== undefined && !usual.has(textAt(one)));
  };
  const paths = fields.filter(holdsAnswer);
  const first = blank.find((one) => paths.some((path) => valueAt(one, path) !== undefined));
  const names = paths.map(([name]) => name);
  return first && misplaced(`the answer of ${first.name}`, names, 'record it as "output"');
};
