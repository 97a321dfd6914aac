import { describe } from "../../model/plain/plain.ts";
import { checkCausalConsistency } from "../consistency/causal-consistency.ts";
import { checkCounterInterval } from "../consistency/counter-interval.ts";
import { checkPramConsistency } from "../consistency/pram-consistency.ts";
import type { ReadWriteHistory } from "../consistency/reads-from.ts";
import { checkSequentialConsistency } from "../consistency/sequential-consistency.ts";
import {
  checkMonotonicReads,
  checkMonotonicWrites,
  checkReadYourWrites,
  checkWritesFollowReads,
  type SessionVerdict,
} from "../consistency/session-guarantees.ts";
import { checkSetInterval } from "../consistency/set-interval.ts";
import { KeyNames } from "../formats/key-names.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { RecordedOperation } from "../formats/recorded-operation.ts";
import { type History, HistoryError, type Operation } from "../history.ts";
import { type CheckLimits, checkLinearizability } from "../linearizability/linearizability.ts";
import type { HistoryModel } from "../models/history-model.ts";
import { historiesByKey, keyedModel, keyingOf } from "../models/keying.ts";
import type { CounterInput, SetInput, SetOutput } from "../specifications/collection-operations.ts";
import { describeOperation, type Specification } from "../specifications/specification.ts";
import { findLogViolation, hasPolled } from "./check-log.ts";
import { objectOperations, type SourcedOperation } from "./object-history.ts";
import { type RecordedVerdict, reportOperation, type ToldCulprit, type ToldOperation } from "./recorded-verdict.ts";
import { unknownIfNoResults, withMissingCalls, withNames } from "./verdict-adjustments.ts";

/** The consistency models that a non-transactional history can be checked against. */
export type ObjectConsistency =
  | "linearizable"
  | "sequential"
  | "causal"
  | "pram"
  | "read-your-writes"
  | "monotonic-reads"
  | "monotonic-writes"
  | "writes-follow-reads"
  | "interval"
  | "final-interval"
  | "log";

/** All values of `ObjectConsistency`. */
export const objectConsistencies: readonly ObjectConsistency[] = [
  "linearizable",
  "sequential",
  "causal",
  "pram",
  "read-your-writes",
  "monotonic-reads",
  "monotonic-writes",
  "writes-follow-reads",
  "interval",
  "final-interval",
  "log",
];

/** Options of `checkRecorded`. */
export interface RecordedCheck extends CheckLimits {
  readonly consistency: ObjectConsistency;
  /** The initial value of the object. Defaults to that of the model. */
  readonly initial?: unknown;
}

type Operations = readonly SourcedOperation[];

/** The cast is safe, because checkers return the same operation objects that they were given. */
const recordOf = (operation: Operation<unknown, unknown>): RecordedOperation => (operation as SourcedOperation).record;

/** Converts a checker's operations to their reported form. */
class OperationReporter {
  readonly #history: RecordedHistory;
  readonly #specification: Specification<unknown, unknown, unknown>;

  constructor(history: RecordedHistory, specification: Specification<unknown, unknown, unknown>) {
    this.#history = history;
    this.#specification = specification;
  }

  report(operation: Operation<unknown, unknown>): ToldOperation {
    const record = recordOf(operation);
    const key = this.#specification.keyOf?.(operation.input);
    return reportOperation(this.#history, record, describeOperation(this.#specification, operation), key);
  }

  all(operations: readonly Operation<unknown, unknown>[]): readonly ToldOperation[] {
    return operations.map((operation) => this.report(operation));
  }

  /** Replays an order, and lists each operation's index with the state after it. */
  states(
    operations: readonly Operation<unknown, unknown>[],
    before: unknown,
    order: readonly Operation<unknown, unknown>[],
  ): NonNullable<ToldCulprit["best"]> {
    let state = before;
    return order.map((operation) => {
      const { input, output, returnedAt } = operation;
      state = this.#specification.step(state, input, returnedAt === undefined ? undefined : output);
      return { operation: operations.indexOf(operation), state: describe(state) };
    });
  }
}

type Checker = (
  operations: Operations,
  specification: Specification<unknown, unknown, unknown>,
  reporter: OperationReporter,
  check: RecordedCheck,
  history: RecordedHistory,
) => RecordedVerdict;

/** A hint for an unknown verdict, naming a weaker check that always finishes. */
const weakerCheck = ({ name, monitor }: Specification<unknown, unknown, unknown>): string => {
  if (monitor === undefined) return "";
  if (name === "bank") return "; --model bank-total is weaker, and fast to check";
  return name === "set" || name === "counter" ? "; --consistency interval is weaker, and fast to check" : "";
};

const linearizable: Checker = (operations, specification, reporter, limits) => {
  const result = checkLinearizability(operations, specification, limits);
  if (result.verdict === "holds") return { verdict: "holds", witness: reporter.all(result.witness) };
  if (result.verdict === "unknown") {
    return { verdict: "unknown", reason: `${result.reason}${weakerCheck(specification)}` };
  }
  const { key, sentence, minimal, before, misfit, best, operations: involved } = result.culprit;
  return {
    verdict: "violated",
    culprit: {
      sentence,
      ...(key === undefined ? {} : { key }),
      operations: reporter.all(involved),
      minimal,
      before: before.map((state) => describe(state)),
      misfit: involved.indexOf(misfit),
      best: reporter.states(involved, best.before, best.order),
    },
  };
};

const sequential: Checker = (operations, specification, reporter, limits) => {
  const result = checkSequentialConsistency(operations, specification, limits);
  if (result.verdict === "holds") return { verdict: "holds", witness: reporter.all(result.witness) };
  if (result.verdict === "unknown") return { verdict: "unknown", reason: result.reason };
  const { sentence, minimal, best, operations: involved } = result.culprit;
  const order = reporter.states(involved, specification.init(), best.order);
  return { verdict: "violated", culprit: { sentence, operations: reporter.all(involved), minimal, best: order } };
};

type WeakChecker = typeof checkCausalConsistency | typeof checkPramConsistency;

const weak =
  (checkWeak: WeakChecker): Checker =>
  (operations, specification, reporter, { expired, stepsMax, bytesMax }) => {
    const result = checkWeak(operations as ReadWriteHistory, {
      initial: initialOf(specification),
      ...(expired === undefined ? {} : { expired }),
      ...(stepsMax === undefined ? {} : { workMax: stepsMax }),
      ...(bytesMax === undefined ? {} : { bytesMax }),
    });
    if (result.verdict === "unknown") return result;
    if (result.verdict === "holds")
      return {
        verdict: "holds",
        views: result.views.map(({ process, order }) => ({ process, order: reporter.all(order) })),
      };
    const { sentence, minimal, operations: involved } = result.culprit;
    return { verdict: "violated", culprit: { sentence, operations: reporter.all(involved), minimal } };
  };

const initialOf = ({ register, init }: Specification<unknown, unknown, unknown>): unknown =>
  register === undefined ? init() : register.initial;

const session =
  (check: (history: ReadWriteHistory, knowledge: { readonly initial?: unknown }) => SessionVerdict): Checker =>
  (operations, specification, reporter) => {
    const result = check(operations as ReadWriteHistory, { initial: initialOf(specification) });
    if (result.verdict === "holds") return { verdict: "holds" };
    if (result.verdict === "unknown") return { verdict: "unknown", reason: result.reason };
    const { sentence, operations: involved } = result.culprit;
    return { verdict: "violated", culprit: { sentence, operations: reporter.all(involved) } };
  };

const isCompletedRead = ({ input, returnedAt, output }: Operation<unknown, unknown>): boolean =>
  !isUpdate(input) && returnedAt !== undefined && output !== undefined;

/**
 * Returns a test for final reads. If the history marks some reads as final, it uses the marks. Otherwise a read is
 * final if it is its client's last and comes after all updates.
 */
const isFinal = (operations: Operations): ((read: Operation<unknown, unknown>) => boolean) => {
  const isMarked = (read: Operation<unknown, unknown>): boolean => recordOf(read).isFinal === true;
  if (operations.some(isMarked)) return isMarked;
  let last = Number.NEGATIVE_INFINITY;
  for (const { input, invokeEvent = 0, returnEvent } of operations)
    if (isUpdate(input)) last = Math.max(last, returnEvent ?? invokeEvent);
  const clientOf = (read: Operation<unknown, unknown>): number => recordOf(read).thread ?? read.process;
  // Keep each client's last read of each input. For example, `contains(1)` is superseded by a later `contains(1)`, but
  // not by `contains(2)`.
  const groupOf = (read: Operation<unknown, unknown>): string => JSON.stringify([clientOf(read), read.input]);
  const late = operations.filter((read) => isCompletedRead(read) && (read.invokeEvent ?? 0) > last);
  const finals = new Set<Operation<unknown, unknown>>(new Map(late.map((read) => [groupOf(read), read])).values());
  return (read) => finals.has(read);
};

const isUpdate = (input: unknown): boolean => {
  const { kind } = input as SetInput<unknown> | CounterInput;
  return kind === "add" || kind === "remove";
};

const interval =
  (finalReadsOnly: boolean): Checker =>
  (operations, specification, reporter) => {
    const isSettled = finalReadsOnly ? isFinal(operations) : () => true;
    const first = specification.init();
    const result =
      typeof first === "number"
        ? checkCounterInterval(operations as History<CounterInput, number>, { initial: first, isSettled })
        : checkSetInterval(operations as History<SetInput<string | number>, SetOutput<string | number>>, {
            initial: [...(first as Iterable<string | number>)],
            isSettled,
          });
    if (result.verdict === "unknown") return { verdict: "unknown", reason: result.reason };
    if (result.verdict === "violated")
      return {
        verdict: "violated",
        culprit: { sentence: result.culprit.sentence, operations: reporter.all(result.culprit.operations) },
      };
    const isExercised = operations.some((each) => isCompletedRead(each) && isSettled(each));
    if (isExercised) return { verdict: "holds" };
    return { verdict: "unknown", reason: "never exercised: no read was called after the last change" };
  };

const checkers: { readonly [Consistency in ObjectConsistency]: Checker } = {
  linearizable,
  sequential,
  causal: weak(checkCausalConsistency),
  pram: weak(checkPramConsistency),
  "read-your-writes": session(checkReadYourWrites),
  "monotonic-reads": session(checkMonotonicReads),
  "monotonic-writes": session(checkMonotonicWrites),
  "writes-follow-reads": session(checkWritesFollowReads),
  interval: interval(false),
  "final-interval": interval(true),
  log: (all, _specification, reporter, _check, history) => {
    const violation = findLogViolation(history);
    if (violation === undefined) {
      if (hasPolled(history)) return { verdict: "holds" };
      return { verdict: "unknown", reason: "never exercised: no poll shows a record" };
    }
    const { sentence, key, operations } = violation;
    const involved = all.filter(({ record }) => operations.includes(record));
    return { verdict: "violated", culprit: { sentence, key, operations: reporter.all(involved) } };
  },
};

const accesses: ReadonlySet<string> = new Set(["read", "get", "write", "put"]);

/** Whether a model is a set or a counter, to which the interval checks apply. */
export const hasIntervals = ({ functions }: HistoryModel): boolean => "add" in functions;

const requireIntervalModel = (history: RecordedHistory, model: HistoryModel, consistency: ObjectConsistency): void => {
  if (hasIntervals(model)) return;
  throw history.source.error(
    `${consistency} applies to a set or a counter: expected --model set or counter, found ${model.name}`,
    history.operations[0]?.invokeOffset ?? 0,
  );
};

/** The causal, PRAM and session checkers support only reads and writes. */
const requireReadsAndWrites = (
  history: RecordedHistory,
  operations: Operations,
  consistency: ObjectConsistency,
): void => {
  for (const { input, record } of operations) {
    const { invokeOffset, name } = record;
    if (accesses.has((input as { readonly kind: string }).kind)) continue;
    throw history.source.error(
      `${consistency} applies to reads and writes: expected one of these, found ${name} (--consistency linearizable or sequential supports it)`,
      invokeOffset,
    );
  }
};

/** If the history has keys, turns the model into one with a separate object per key. */
const modelFor = (history: RecordedHistory, model: HistoryModel, isLocal: boolean): HistoryModel => {
  // These models handle keys themselves.
  const isPlain = model.isKeyed === true || model.other !== undefined || model.usual === "log";
  return isPlain || keyingOf(history) === "none" ? model : keyedModel(model, isLocal);
};

const isIntervalCheck = (consistency: ObjectConsistency): boolean =>
  consistency === "interval" || consistency === "final-interval";

/** Checks each key separately and returns the worst verdict. */
const checkEachKey = (history: RecordedHistory, model: HistoryModel, check: RecordedCheck): RecordedVerdict => {
  const keying = keyingOf(history);
  if (keying === "none") return checkObject(history, model, check);
  const names = new KeyNames();
  let unknown: RecordedVerdict | undefined;
  for (const [key, part] of historiesByKey(history, keying, (value) => names.of(value))) {
    const verdict = checkObject(part, model, check);
    if (verdict.culprit !== undefined) return { ...verdict, culprit: { ...verdict.culprit, key } };
    if (verdict.verdict === "unknown") unknown ??= { ...verdict, reason: `key ${key}: ${verdict.reason ?? ""}` };
  }
  return unknown ?? { verdict: "holds" };
};

/**
 * In Porcupine's key-value histories, every key starts as "". A Jepsen history can have the same format, and is
 * recognized by reads that return nil.
 */
const defaultInitial = ({ format, operations }: RecordedHistory): "" | undefined => {
  if (format !== "porcupine-kv") return undefined;
  const isRead = (value: unknown): boolean =>
    operations.some(
      ({ name, outcome, result }) => result === value && outcome === "ok" && (name === "get" || name === "read"),
    );
  return isRead("") || !isRead(null) ? "" : undefined;
};

const checkObject = (history: RecordedHistory, model: HistoryModel, check: RecordedCheck): RecordedVerdict => {
  const expanded = model.expanded?.(history, check.initial);
  const operations = objectOperations(expanded === undefined ? history : { ...history, operations: expanded }, model);
  const specification = model.specification(check.initial === undefined ? defaultInitial(history) : check.initial);
  const { consistency } = check;
  const isWeak = !isIntervalCheck(consistency) && !["linearizable", "sequential", "log"].includes(consistency);
  if (isWeak) requireReadsAndWrites(history, operations, consistency);
  const reporter = new OperationReporter(history, specification);
  try {
    return checkers[consistency](operations, specification, reporter, check, history);
  } catch (thrown) {
    // With duplicate values, or overlapping operations in one process, these checkers cannot decide the history.
    if (thrown instanceof HistoryError) return { verdict: "unknown", reason: thrown.message };
    throw thrown;
  }
};

/** Returns a reason if no key of the history could reveal a violation, according to `model.whyUndecided`. */
const whyUndecided = (history: RecordedHistory, model: HistoryModel, initial: unknown): string | undefined => {
  if (model.whyUndecided === undefined) return undefined;
  const keying = keyingOf(history);
  if (keying === "none") return model.whyUndecided(history.operations, initial);
  const names = new KeyNames();
  const parts = [...historiesByKey(history, keying, (value) => names.of(value)).values()];
  const reasons = parts.map(({ operations }) => model.whyUndecided?.(operations, initial));
  return reasons.includes(undefined) ? undefined : reasons[0];
};

/**
 * Checks a recorded history against a consistency model. If operations have keys, each key is a separate object. Throws
 * `HistoryFormatError` if an operation does not fit `model`.
 */
export const checkRecorded = (history: RecordedHistory, model: HistoryModel, check: RecordedCheck): RecordedVerdict => {
  const { consistency } = check;
  if (isIntervalCheck(consistency)) requireIntervalModel(history, model, consistency);
  if ((consistency === "log") !== (model.usual === "log")) {
    const message = `${model.name} cannot be checked as ${consistency}: --consistency log is for --model kafka, and only that`;
    throw history.source.error(message, history.operations[0]?.invokeOffset ?? 0);
  }
  const verdict = withMissingCalls(history, (known) =>
    isIntervalCheck(consistency)
      ? checkEachKey(known, model, check)
      : checkObject(known, modelFor(known, model, consistency === "linearizable"), check),
  );
  const reason = verdict.verdict === "holds" ? whyUndecided(history, model, check.initial) : undefined;
  return withNames(
    history,
    unknownIfNoResults(history) ?? (reason === undefined ? verdict : { verdict: "unknown", reason }),
  );
};

/** All operations of a history in their reported form, except those that failed. */
export const tellRecorded = (history: RecordedHistory, model: HistoryModel): readonly ToldOperation[] => {
  const known = modelFor(history, model, true);
  return new OperationReporter(history, known.specification(undefined)).all(objectOperations(history, known));
};
