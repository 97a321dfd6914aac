/*
 * A verdict is about the fields that were read. These heuristics guess what an unread field may be (a key, an answer or
 * an outcome), and check the history again under each guess. They can miss; they only ever make a verdict undecided.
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

/** Says that something may be in fields that were not read, and gives both remedies. */
export const misplaced = (what: string, fields: Iterable<string>, remedy: string): string => {
  const names = [...new Set(fields)];
  return `${claimOf(what, names, remedy)}; ${ignoring(names)}`;
};

/** What an unread field may mean. */
interface Guess {
  readonly field: string;
  readonly claim: string;
  /** Changes a call, to which other guesses may have been applied. `recorded` is the call as it was read. */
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
  // Beside a key, a number is far more often a version or a count.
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
  // A history with keys that holds is not split further: any field that varies would overturn it.
  if (keying === "pairs" || (keying === "field" && verdict === "holds")) return [];
  const isPart = keying === "field" || operations.some(({ argument }) => isTransaction(argument));
  const [what, remedy] =
    keying === "none" ? ["the key", 'record it as "key"'] : ["a part of the key", 'record all parts together as "key"'];
  return fieldsIn(operations, "callExtras", "answerExtras")
    .filter((path) => mayBeKey(path, operations, isPart))
    .map((path) => guessOf(what, path, remedy, (call) => ({ ...call, key: [call.key ?? null, keyAt(call, path)] })));
};

const isQueryCall = ({ name = "" }: RecordedOperation): boolean => isQuery(name);

/** A field of reads alone may be their answer, if they have no other, or if it holds nothing but written values. */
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

/** A timeout allows both a success and a failure, so these guesses can only remove violations. */
const timeoutGuesses = (history: RecordedHistory): readonly Guess[] => {
  const answered = history.operations.filter(isAnswered);
  return answerFieldsIn(answered).flatMap((path) => outcomeGuess(history, path, markedBy(path, answered), unanswered));
};

/** Only flags are tried as failures. Any field that marks a write which is read, such as a retry count, would match. */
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

/** Says why a verdict is undecided, if one of the combinations of guesses changes it. Names only the guesses needed. */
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
    let [needed, other] = [combination, otherVerdict(combination)];
    if (other === undefined) continue;
    // Timeouts come last and explain almost anything, so they are dropped first.
    for (const guess of [...combination].reverse()) {
      const rest = needed.filter((one) => one !== guess);
      const without = otherVerdict(rest);
      if (without !== undefined) [needed, other] = [rest, without];
    }
    const further = other.reason === undefined ? [] : [`with that reading, ${other.reason}`];
    return [...needed.map(({ claim }) => claim), ignoring(needed.map(({ field }) => field)), ...further].join("; ");
  }
  return undefined;
};

/** A violation must remain with each of the keys, combined with each possible answer and with all timeouts. */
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

/** Detects a violation that disappears with the key as it was read, if unread fields hold outcomes or answers. */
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

/** Detects updates that were taken for acknowledged, but whose answer may be in a field that was not read. */
export const misplacedResults = ({ operations }: RecordedHistory, isViolated: boolean): string | undefined => {
  const fields = answerFieldsIn(operations);
  if (fields.length === 0) return undefined;
  // Only an attempt is assumed to have succeeded. The answer of another update can only add a violation.
  const blank = operations.filter(
    (one) => mayAnswer(one) && lacksAnswer(one) && (!isViolated || isAttempt(one.name ?? "")),
  );
  if (blank.length === 0) return undefined;
  const answered = operations.filter(isAnswered);
  const others = answered.filter((one) => !mayAnswer(one));
  // If a refusal was read, the recorder has a way to say it that is understood.
  const refusing = new Set(operations.filter(isRefusal).map(({ name }) => name));
  const assumed = new Set(blank.filter(({ name }) => isAttempt(name ?? "") && !refusing.has(name)));
  const holdsAnswer = (path: FieldPath): boolean => {
    const textAt = (one: RecordedOperation): string => textOf(valueAt(one, path));
    const texts = answered.map(textAt);
    if (blank.some((one) => typeof valueAt(one, path) === "boolean")) return texts.some((text) => text !== "true");
    if (assumed.size > 0 && markedBy(path, answered).some((one) => assumed.has(one))) return true;
    if (others.length === 0 && (new Set(texts).size === 1 || identifiesCalls(path, texts))) return false;
    // A field that varies among the other calls too describes every call.
    const usual = new Set(others.map(textAt));
    return usual.size <= 1 && blank.some((one) => valueAt(one, path) !== undefined && !usual.has(textAt(one)));
  };
  const paths = fields.filter(holdsAnswer);
  const first = blank.find((one) => paths.some((path) => valueAt(one, path) !== undefined));
  const names = paths.map(([name]) => name);
  return first && misplaced(`the answer of ${first.name}`, names, 'record it as "output"');
};
