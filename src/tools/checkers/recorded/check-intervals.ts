import { describe } from "../../../model/plain/plain.ts";
import { counted } from "../../../model/text/numbers.ts";
import { checkCounterSums } from "../consistency/counter-interval.ts";
import { findLostAddition } from "../consistency/final-reads.ts";
import type { IntervalCulprit } from "../consistency/interval-verdict.ts";
import { checkSetReads } from "../consistency/set-interval.ts";
import { Deadline, isOutOfTime, timeReason } from "../deadline.ts";
import type { Decimal } from "../decimals.ts";
import { standardName } from "../formats/function-names.ts";
import { contentText } from "../formats/key-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import type { History, Operation } from "../history.ts";
import { processText } from "../process-text.ts";
import type { ExactCounterInput, SetInput, SetOutput } from "../specifications/collection-operations.ts";
import type { Specification } from "../specifications/specification.ts";
import { recordOf, type SourcedOperation } from "./object-history.ts";
import { isQueryCall } from "./observations.ts";
import type { OperationReporter } from "./operation-reporter.ts";
import { isAnswered } from "./other-readings.ts";
import { atLimit, type ReadingVerdict, undecided } from "./recorded-verdict.ts";
import { startOf } from "./start-state.ts";
import { type Excerpt, sumEvidence } from "./sum-evidence.ts";

type Element = string | number;
type IsSettled = (read: Operation<unknown, unknown>) => boolean;

const clientOf = ({ thread, process }: RecordedOperation): number => thread ?? process;

/**
 * Identifies the question that a read asks: the element for `contains`, and "" for a full read. A later read supersedes
 * an earlier one only if both ask the same question.
 */
const questionOf = ({ name = "", argument }: RecordedOperation): string =>
  standardName(name) === "contains" ? contentText(argument) : "";

/**
 * The final reads of a history. `last` holds the last final read for each client and question (see `questionOf`),
 * whether or not it was answered.
 */
interface Finals {
  readonly all: ReadonlySet<RecordedOperation>;
  readonly last: readonly RecordedOperation[];
}

/**
 * Finds the final reads. If the history marks none as final, a read counts as final if it comes after all updates and
 * is its client's last read of that question.
 */
const finalsOf = ({ operations }: RecordedHistory): Finals => {
  const reads = operations.filter(isQueryCall);
  const marked = reads.filter(({ isFinal }) => isFinal === true);
  let changedAt = Number.NEGATIVE_INFINITY;
  for (const operation of operations) {
    const { outcome, invokeEvent, returnEvent = invokeEvent } = operation;
    if (outcome !== "fail" && !isQueryCall(operation)) changedAt = Math.max(changedAt, returnEvent);
  }
  const late = marked.length > 0 ? marked : reads.filter(({ invokeEvent }) => invokeEvent > changedAt);
  const last = [...new Map(late.map((read) => [`${clientOf(read)} ${questionOf(read)}`, read])).values()];
  return { all: new Set(marked.length > 0 ? marked : last), last };
};

/** Finds two reads that give different answers to one question. A read of a whole set answers every `contains`. */
const findDisagreement = (reads: readonly SourcedOperation[]): readonly SourcedOperation[] | undefined => {
  const answers = new Map<string, { readonly text: string; readonly read: SourcedOperation }>();
  for (const read of reads) {
    const { record, output } = read;
    const text = contentText(Array.isArray(output) ? output.map(contentText).sort() : output);
    const first = answers.getOrInsertComputed(questionOf(record), () => ({ text, read }));
    if (first.text !== text) return [first.read, read];
  }
  const whole = answers.get("")?.read;
  if (!Array.isArray(whole?.output)) return undefined;
  const members = new Set<Element>(whole.output);
  const other = reads.find((read) => {
    const { input, output } = read as SetOperation;
    return input.kind === "contains" && output !== members.has(input.value);
  });
  return other && [whole, other];
};

/** Why the final reads do not show that the replicas converged. */
const whyNotConverged = (
  { last }: Finals,
  operations: readonly SourcedOperation[],
  history: RecordedHistory,
): string | undefined => {
  const placeOf = ({ process, invokeOffset }: RecordedOperation): string =>
    `${processText(process)} (${history.source.place(invokeOffset)})`;
  const missing = last.filter((read) => !isAnswered(read));
  if (missing.length > 0) {
    return `the final read of ${placeOf(missing[0]!)}${missing.length > 1 ? ` and ${missing.length - 1} more` : ""} has no answer, so a replica may lack updates`;
  }
  const finals = new Set(last);
  const pair = findDisagreement(operations.filter(({ record }) => finals.has(record)));
  const answers = pair?.map(({ record, output }) => `${placeOf(record)} read ${describe(output)}`);
  return answers && `the final reads differ, so the replicas had not converged: ${answers.join(", and ")}`;
};

interface Outcome {
  readonly culprit?: IntervalCulprit<unknown, unknown> | undefined;
  readonly reason?: string | undefined;
  readonly isAtLimit?: true;
}

const checkCounter = (
  history: History<ExactCounterInput, Decimal>,
  initial: Decimal,
  isFinal: IsSettled | undefined,
  deadline: Deadline,
): Outcome => {
  const verdict = checkCounterSums(history, initial, isFinal ?? (() => true), deadline);
  if (verdict.verdict === "violated") return verdict;
  const lost = isFinal === undefined ? {} : findLostAddition(history, initial, isFinal, deadline);
  return verdict.verdict === "unknown" ? { ...lost, reason: verdict.reason } : lost;
};

type SetOperation = Operation<SetInput<Element>, SetOutput<Element>>;

/**
 * Converts the answer of an add or a remove to the equivalent `contains`. For example, an add that returns false found
 * the element present.
 */
const impliedBy = (operation: SetOperation): SetOperation | undefined => {
  const { input, output } = operation;
  if ((input.kind !== "add" && input.kind !== "remove") || output === undefined) return undefined;
  return {
    ...operation,
    input: { kind: "contains", value: input.value },
    output: (input.kind === "remove") === output,
  };
};

const checkSet = (
  all: readonly SetOperation[],
  initial: Iterable<Element>,
  isFinal: IsSettled | undefined,
  deadline: Deadline,
): Outcome => {
  const updates = new Map<SetOperation, SetOperation>();
  const history = all.flatMap((operation) => {
    const implied = impliedBy(operation);
    if (implied === undefined) return operation;
    updates.set(implied, operation);
    // An update that returns false has changed nothing.
    return operation.output === false ? implied : [implied, operation];
  });
  const nameOf = (read: SetOperation): string => {
    const update = updates.get(read);
    return update === undefined ? read.input.kind : `${update.input.kind} → ${update.output}`;
  };
  const verdict = checkSetReads(
    history,
    [...initial],
    isFinal ?? (() => true),
    isFinal !== undefined,
    deadline,
    nameOf,
  );
  if (verdict.verdict !== "violated") return verdict.verdict === "unknown" ? verdict : {};
  const { sentence, operations } = verdict.culprit;
  return { culprit: { sentence, operations: operations.map((one) => updates.get(one) ?? one) } };
};

const silentNote = ({ operations }: RecordedHistory, { last }: Finals): readonly string[] => {
  const silent = new Set(operations.filter(isQueryCall).map(clientOf));
  for (const read of last) silent.delete(clientOf(read));
  return silent.size === 0 ? [] : [`${counted(silent.size, "client")} read earlier, but made no final read`];
};

interface IntervalCheck {
  readonly specification: Specification<unknown, unknown, unknown>;
  readonly isFinalOnly: boolean;
  readonly reporter: OperationReporter;
  readonly expired: (() => boolean) | undefined;
}

const outcomeOf = (
  operations: readonly SourcedOperation[],
  initial: unknown,
  isFinal: IsSettled | undefined,
  deadline: Deadline,
): Outcome => {
  try {
    deadline.check();
    return typeof initial === "object"
      ? checkSet(operations as readonly SetOperation[], initial as Iterable<Element>, isFinal, deadline)
      : checkCounter(operations as History<ExactCounterInput, Decimal>, initial as Decimal, isFinal, deadline);
  } catch (thrown) {
    if (isOutOfTime(thrown)) return { reason: timeReason(counted(operations.length, "operation")), isAtLimit: true };
    throw thrown;
  }
};

/** Reports wrong sums together with the additions that they should include. */
const violatedSums = (
  operations: readonly SourcedOperation[],
  culprit: IntervalCulprit<unknown, unknown>,
  isFinal: IsSettled | undefined,
  { specification, reporter, expired }: IntervalCheck,
): ReadingVerdict => {
  const blamed = culprit.operations as readonly SourcedOperation[];
  // Two reads that contradict each other need no additions.
  if (blamed.length > 1 && blamed.every(({ record }) => isQueryCall(record))) return reporter.violated(culprit);
  const excerpt = sumEvidence(operations, blamed, {
    specification,
    sumsUp: (shown) => shown.every((one) => one.output === undefined || (isFinal?.(one) ?? true)),
    isViolated: ({ operations: part, before: [sum] }: Excerpt) =>
      outcomeOf(part, sum, isFinal, new Deadline(expired)).culprit !== undefined,
    expired,
  });
  // The sums that additions return are checked one by one, and need not fit one order.
  const adding = {
    ...specification,
    step: (sum: unknown, input: unknown) => specification.step(sum, input, undefined),
  };
  const start = startOf(adding, excerpt, (operation) => reporter.report(operation));
  const shown = reporter.all(excerpt.operations);
  return { verdict: "violated", culprit: { sentence: culprit.sentence, operations: shown, ...start } };
};

/** Checks one set or counter. With `isFinalOnly`, only the final reads must be up to date, and they must agree. */
export const checkIntervals = (
  history: RecordedHistory,
  operations: readonly SourcedOperation[],
  check: IntervalCheck,
): ReadingVerdict => {
  const { specification, isFinalOnly, reporter, expired } = check;
  const initial = specification.init();
  const finals = isFinalOnly ? finalsOf(history) : undefined;
  const isFinal: IsSettled | undefined = finals && ((read) => finals.all.has(recordOf(read)));
  const { culprit, reason, isAtLimit } = outcomeOf(operations, initial, isFinal, new Deadline(expired));
  if (culprit !== undefined)
    return typeof initial === "object" ? reporter.violated(culprit) : violatedSums(operations, culprit, isFinal, check);
  if (reason !== undefined) return isAtLimit ? atLimit(reason) : undecided(reason);
  if (finals?.last.length === 0) return undecided("never exercised: no read was called after the last change");
  const why = finals && whyNotConverged(finals, operations, history);
  if (why !== undefined) return { ...undecided(why), finding: { kind: "not converged" } };
  const notes = finals === undefined ? [] : silentNote(history, finals);
  return notes.length === 0 ? { verdict: "holds" } : { verdict: "holds", notes };
};
