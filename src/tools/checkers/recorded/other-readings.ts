/*
 * Some histories can be interpreted in two ways, called readings. The check uses the stricter reading first. If a
 * violation disappears under the more lenient reading, the verdict is undecided, and names the assumption on which the
 * violation depends. If neither reading is stricter than the other, both must give the same verdict.
 */

import { standardName } from "../formats/function-names.ts";
import { contentText } from "../formats/key-names.ts";
import { isMap } from "../formats/record-fields.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { echoesOf, isAddition, returnsSums, withoutAnswers } from "../models/counter-models.ts";
import { withPrintedNulls } from "./absent-values.ts";
import { withLookAlikes } from "./look-alike-values.ts";
import type { ReadingVerdict } from "./recorded-verdict.ts";

export type Check = (history: RecordedHistory) => ReadingVerdict;

/** The history with each missing invocation moved to just before its completion. */
const withInstantCalls = (history: RecordedHistory): RecordedHistory => ({
  ...history,
  callsMissing: 0,
  operations: history.operations.map((operation) =>
    operation.invokeOffset === operation.returnOffset && operation.returnEvent !== undefined
      ? { ...operation, invokeEvent: operation.returnEvent - 0.25 }
      : operation,
  ),
});

/**
 * Checks a history in which some invocations were not recorded. The first check assumes that they happened as early as
 * possible. If the history holds, a second check assumes that they happened as late as possible.
 */
const withMissingCalls = (history: RecordedHistory, check: Check): ReadingVerdict => {
  const verdict = check(history);
  if (verdict.verdict !== "holds" || (history.callsMissing ?? 0) === 0) return verdict;
  const late = check(withInstantCalls(history));
  if (late.verdict !== "violated") return late.verdict === "holds" ? verdict : late;
  return { verdict: "unknown", reason: "the verdict depends on the times of calls that were not recorded" };
};

/**
 * Returns a more lenient reading of a history, or undefined if it does not apply. `reason` is reported if only the
 * strict reading is violated.
 */
export type OtherReading = (
  history: RecordedHistory,
) => { readonly operations: readonly RecordedOperation[]; readonly reason: string } | undefined;

export const isAnswered = ({ outcome }: RecordedOperation): boolean => outcome === "ok" || outcome === "refused";

export const unanswered = ({
  isAbsent,
  isPresent,
  doubt,
  rival,
  ...operation
}: RecordedOperation): RecordedOperation => ({
  ...operation,
  outcome: "info",
  result: null,
  returnedAt: undefined,
  returnEvent: undefined,
});

export const placeOf = ({ source }: RecordedHistory, [first, ...others]: readonly RecordedOperation[]): string =>
  `the ${first!.name ?? "call"} in ${source.place(first!.returnOffset ?? first!.invokeOffset)}${others.length > 0 ? ` and ${others.length} more` : ""}`;

export const doubtsAsTimeouts: OtherReading = (history) => {
  const { operations } = history;
  const doubtful = operations.filter(({ doubt }) => doubt !== undefined);
  const doubt = doubtful[0]?.doubt;
  if (doubt === undefined) return undefined;
  return {
    operations: operations.map((operation) => (operation.doubt === undefined ? operation : unanswered(operation))),
    reason: `the history is violated if ${placeOf(history, doubtful)} was answered, but ${doubt.cause}: ${doubt.remedy}`,
  };
};

const textsAsMissing: OtherReading = (history) => {
  const { operations, texts } = withPrintedNulls(history.operations);
  if (texts.length === 0) return undefined;
  const changed = operations.filter((one, at) => one !== history.operations[at]);
  return {
    operations,
    reason: `the history is violated if ${JSON.stringify(texts[0])} is a value in ${placeOf(history, changed)}, but no client writes it: if it stands for a missing value, record null or an empty cell`,
  };
};

const valueLengthMax = 60;

const shown = (value: unknown): string => {
  const text = contentText(value);
  return text.length > valueLengthMax ? `${text.slice(0, valueLengthMax)}…` : text;
};

const lookAlikesAsEqual: OtherReading = (history) => {
  const { operations, first } = withLookAlikes(history.operations);
  if (first === undefined) return undefined;
  return {
    operations,
    reason: `the history is violated if ${shown(first.read)}, which no client writes, differs from ${shown(first.written)} of ${placeOf(history, [first.writer])}: if they are the same value, record both alike`,
  };
};

const sumsAsEchoes: OtherReading = ({ operations }) => {
  const echoes = echoesOf(operations);
  if (!echoes.some(({ isOutput }) => isOutput === true)) return undefined;
  return {
    operations: withoutAnswers(operations, echoes),
    reason: "the history is violated if add returns the new sum: if it only repeats its argument, record no output",
  };
};

const sumsAsEarlier: OtherReading = ({ operations }) =>
  returnsSums(operations)
    ? {
        operations: operations.map((operation) =>
          isAddition(operation) ? { ...operation, name: "fetch-add" } : operation,
        ),
        reason:
          "the history is violated if add returns the new sum: if it returns the old one, give --functions add=fetch-add",
      }
    : undefined;

/** Rounds away floating-point errors, which appear in sums of doubles from about the fifteenth digit on. */
const rounded = (value: unknown): unknown => {
  if (typeof value === "number")
    return /\.\d{9}|e-/.test(`${value}`) ? Number(Number(value.toFixed(9)).toPrecision(13)) + 0 : value;
  if (Array.isArray(value)) return value.map(rounded);
  return isMap(value) ? Object.fromEntries(Object.entries(value).map(([name, part]) => [name, rounded(part)])) : value;
};

const sumsAsFloats: OtherReading = ({ operations }) => {
  const isChanged = (value: unknown): boolean => JSON.stringify(rounded(value)) !== JSON.stringify(value);
  if (
    !operations.some(({ result }) => isChanged(result)) ||
    operations.some(({ name = "", argument }) => standardName(name) !== "read" && isChanged(argument))
  )
    return undefined;
  return {
    operations: operations.map((operation) => ({ ...operation, result: rounded(operation.result) })),
    reason:
      "the sums are not exact, but the errors may come from floating-point arithmetic: round the answers when you record them",
  };
};

/** The additional readings that apply to a counter or a bank. `functions` identifies the model. */
export const readingsOfSums = (functions: object): readonly OtherReading[] => {
  if ("fetchadd" in functions) return [sumsAsEchoes, sumsAsFloats, sumsAsEarlier];
  return "transfer" in functions ? [sumsAsFloats] : [];
};

const underLenientReadings = (
  history: RecordedHistory,
  check: Check,
  more: readonly OtherReading[],
): ReadingVerdict => {
  let verdict = withMissingCalls(history, check);
  let certain = history;
  for (const reading of [doubtsAsTimeouts, textsAsMissing, lookAlikesAsEqual, ...more]) {
    const other = verdict.verdict === "violated" ? reading(certain) : undefined;
    if (other === undefined) continue;
    // Apply each reading on top of the previous ones, in case the violation disappears only when they are combined.
    certain = { ...history, operations: other.operations };
    const lenient = check(certain);
    if (lenient.verdict !== "violated") return { verdict: "unknown", reason: other.reason };
    // Report the counterexample of the lenient reading, because it does not depend on a doubtful answer.
    if (reading !== sumsAsFloats && reading !== sumsAsEarlier) verdict = lenient;
  }
  return verdict;
};

/** All non-empty subsets of the items. */
const choicesOf = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
  items.flatMap((item, at) => [[item], ...choicesOf(items.slice(at + 1)).map((rest) => [item, ...rest])]);

/** Checks a history under each way to read it. */
export const underAllReadings = (
  history: RecordedHistory,
  check: Check,
  more: readonly OtherReading[] = [],
): ReadingVerdict => {
  const verdict = underLenientReadings(history, check, more);
  const disputed = history.operations.filter(({ rival }) => rival !== undefined);
  if (verdict.verdict === "unknown") return verdict;
  // A recorder treats all calls of a function alike, so switch to the rival answers for whole functions at a time.
  // Trying every subset is cheap, because only a few built-in functions can have rival answers.
  const functionOf = ({ name = "" }: RecordedOperation): string => standardName(name);
  for (const names of choicesOf([...new Set(disputed.map(functionOf))])) {
    const changed = new Set(disputed.filter((one) => names.includes(functionOf(one))));
    const operations = history.operations.map((one) =>
      changed.has(one) ? { ...one, result: one.rival!.result } : one,
    );
    if (underLenientReadings({ ...history, operations }, check, more).verdict === verdict.verdict) continue;
    const { cause, remedy } = [...changed][0]!.rival!;
    return {
      verdict: "unknown",
      reason: `the verdict depends on ${placeOf(history, [...changed])}, but ${cause}: ${remedy}`,
    };
  }
  return verdict;
};
