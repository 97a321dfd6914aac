import { KeyNames } from "../formats/key-names.ts";
import { CallNotes } from "../formats/reading-notes.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import { HistoryError } from "../history.ts";
import { plainEchoesOf } from "../models/counter-models.ts";
import type { HistoryModel } from "../models/history-model.ts";
import { historiesByKey, keyedModel, keyingOf } from "../models/keying.ts";
import { startsAsEmptyText, withAbsentAs } from "./absent-values.ts";
import { checkers, type ObjectConsistency, type RecordedCheck } from "./object-checkers.ts";
import { objectOperations, type SourcedOperation } from "./object-history.ts";
import { isQueryCall, returnsNull } from "./observations.ts";
import { ObservedKeys } from "./observed-keys.ts";
import { OperationReporter } from "./operation-reporter.ts";
import { type Check, doubtsAsTimeouts, readingsOfSums } from "./other-readings.ts";
import type { ReadingVerdict, RecordedVerdict, ToldOperation } from "./recorded-verdict.ts";
import { supportedVerdict } from "./supported-verdict.ts";

type Operations = readonly SourcedOperation[];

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

/**
 * Throws if the model and the consistency model do not go together. For example, `log` consistency requires the kafka
 * model, which supports no other consistency model.
 */
const requireFit = (history: RecordedHistory, model: HistoryModel, consistency: ObjectConsistency): void => {
  if (isIntervalCheck(consistency)) requireIntervalModel(history, model, consistency);
  for (const [own, models] of [
    ["log", "kafka"],
    ["delivery", "unordered-queue or total-queue"],
  ] as const) {
    if ((consistency === own) === (model.usual === own)) continue;
    const message = `${model.name} cannot be checked as ${consistency}: --consistency ${own} is for --model ${models}, and only that`;
    throw history.source.error(message, history.operations[0]?.invokeOffset ?? 0);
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

/** The history of each key, or the whole history if it has no keys. */
const partsOf = (history: RecordedHistory): ReadonlyMap<string | number | undefined, RecordedHistory> => {
  const keying = keyingOf(history);
  if (keying === "none") return new Map([[undefined, history]]);
  const names = new KeyNames();
  return historiesByKey(history, keying, (value) => names.of(value));
};

/** Checks each key separately and returns the worst verdict. */
const checkEachKey = (history: RecordedHistory, check: (part: RecordedHistory) => ReadingVerdict): ReadingVerdict => {
  let unknown: ReadingVerdict | undefined;
  const notes: string[] = [];
  for (const [key, part] of partsOf(history)) {
    const verdict = check(part);
    if (key === undefined) return verdict;
    if (verdict.culprit !== undefined) return { ...verdict, culprit: { ...verdict.culprit, key } };
    if (verdict.verdict === "unknown") unknown ??= { ...verdict, reason: `key ${key}: ${verdict.reason ?? ""}` };
    notes.push(...(verdict.notes ?? []).map((note) => `key ${key}: ${note}`));
  }
  return { ...(unknown ?? { verdict: "holds" }), notes: firstNotes(notes) };
};

const notesMax = 3;

const firstNotes = (notes: readonly string[]): readonly string[] =>
  notes.length > notesMax ? [...notes.slice(0, notesMax), `and ${notes.length - notesMax} more notes on keys`] : notes;

/**
 * One check of a history. It records which keys the answers observed, and which parts of the calls were left unchecked.
 */
class ObjectCheck {
  readonly #model: HistoryModel;
  readonly #check: RecordedCheck;
  readonly callNotes = new CallNotes();
  readonly keys = new ObservedKeys();
  verdictNotes: readonly string[] = [];

  constructor(model: HistoryModel, check: RecordedCheck) {
    this.#model = model;
    this.#check = check;
  }

  run(recorded: RecordedHistory): ReadingVerdict {
    const model = this.#model;
    const { consistency, initial } = this.#check;
    const history = { ...recorded, operations: model.expanded?.(recorded, initial) ?? recorded.operations };
    const found = model.findViolation && checkEachKey(history, (part) => this.#withoutOrder(part));
    if (found?.verdict === "violated") return found;
    const verdict =
      isIntervalCheck(consistency) || consistency === "delivery"
        ? checkEachKey(history, (part) => this.#checkObject(part, model))
        : this.#checkObject(history, modelFor(history, model, consistency === "linearizable"));
    this.verdictNotes = verdict.notes ?? [];
    return verdict;
  }

  #withoutOrder(history: RecordedHistory): ReadingVerdict {
    const { initial } = this.#check;
    const culprit = this.#model.findViolation?.(objectOperations(history, this.#model), initial);
    if (culprit === undefined) return { verdict: "holds" };
    return new OperationReporter(history, this.#model.specification(initial)).violated(culprit);
  }

  #checkObject(history: RecordedHistory, model: HistoryModel): ReadingVerdict {
    const { consistency, initial } = this.#check;
    const operations = objectOperations(history, model, this.callNotes);
    const specification = model.specification(initial);
    const isWeak =
      !isIntervalCheck(consistency) && !["linearizable", "sequential", "log", "delivery"].includes(consistency);
    if (isWeak) requireReadsAndWrites(history, operations, consistency);
    this.keys.add(history, operations, model.other === undefined ? undefined : specification);
    const reporter = new OperationReporter(history, specification);
    try {
      return checkers[consistency](operations, specification, reporter, this.#check, { history, model });
    } catch (thrown) {
      // With duplicate values, or overlapping operations in one process, these checkers cannot decide the history.
      if (thrown instanceof HistoryError) return { verdict: "unknown", reason: thrown.message };
      throw thrown;
    }
  }
}

/**
 * Finds the keys that could not have revealed a violation, according to `model.whyUndecided`. If any key has an update,
 * the keys without updates are ignored, because reading them tests none of the updates.
 */
const blindKeys = (
  history: RecordedHistory,
  model: HistoryModel,
  initial: unknown,
): { readonly reasons: readonly string[]; readonly isAll: boolean } => {
  const parts = model.whyUndecided === undefined ? [] : [...partsOf(history)];
  const updated = parts.filter(([, { operations }]) => !operations.every(isQueryCall));
  const telling = updated.length > 0 ? updated : parts;
  const reasons = telling.flatMap(([key, { operations }]) => {
    const certain = operations.filter(({ doubt }) => doubt === undefined);
    const reason = model.whyUndecided?.(certain, initial);
    return reason === undefined ? [] : [parts.length > 1 ? `key ${key}: ${reason}` : reason];
  });
  return { reasons, isAll: reasons.length === telling.length };
};

/**
 * Says why a history that holds must be reported as undecided: some of its answers may really be timeouts. For most
 * checks this doesn't matter, because a history still holds if an answer becomes a timeout. But the checks of final
 * reads and drains need those answers to show that nothing was lost.
 */
const whyDoubtful = (history: RecordedHistory, { consistency }: RecordedCheck, run: Check): string | undefined => {
  const other = ["final-interval", "delivery"].includes(consistency) ? doubtsAsTimeouts(history) : undefined;
  const lenient = other && run({ ...history, operations: other.operations });
  if (lenient === undefined || lenient.verdict === "holds") return undefined;
  return `if the calls with a doubtful answer timed out, ${lenient.reason ?? lenient.culprit?.sentence}`;
};

/** Notes on answers that the model checks only in part, because they are ambiguous. */
const answerNotes = ({ operations }: RecordedHistory, model: HistoryModel, initial: unknown): readonly string[] => {
  const notes = new CallNotes();
  for (const echo of "fetchadd" in model.functions ? plainEchoesOf(operations) : [])
    notes.add(echo, "the answer repeats the argument, so it is not checked as a sum");
  for (const read of operations.filter(({ isPresent, result }) => isPresent === true && result === initial))
    notes.add(read, "it found the initial value, which cannot be told from a missing key");
  return notes.sentences;
};

/**
 * Checks a recorded history against a consistency model. If operations have keys, each key is a separate object. The
 * verdict is unknown if no answer could have shown a violation. Throws `HistoryFormatError` if an operation does not fit
 * `model`.
 */
export const checkRecorded = (history: RecordedHistory, model: HistoryModel, check: RecordedCheck): RecordedVerdict => {
  requireFit(history, model, check.consistency);
  const isText =
    check.initial === undefined &&
    ("put" in model.functions || history.format === "porcupine-kv") &&
    startsAsEmptyText(history);
  const options = isText ? { ...check, initial: "" } : check;
  const known = withAbsentAs(history, options.initial);
  const first = new ObjectCheck(model, options);
  const run = (one: RecordedHistory): ReadingVerdict =>
    one === known ? first.run(one) : new ObjectCheck(model, options).run(withAbsentAs(one, options.initial));
  let blind: readonly string[] = [];
  const whyUndecided = (again: Check): string | undefined => {
    const { reasons, isAll } = blindKeys(known, model, options.initial);
    blind = reasons;
    return (isAll ? reasons[0] : undefined) ?? whyDoubtful(known, options, again);
  };
  const verdict = supportedVerdict(known, {
    run,
    expired: check.expired,
    readings: readingsOfSums(model.functions),
    whyUndecided,
    roles: () => ({
      isObserved: first.keys.hasObservation,
      hasSums: "fetchadd" in model.functions || model.other !== undefined,
      // The log check reports unpolled records by itself, so sends need not count as updates here.
      isUpdate: (one) => model.usual !== "log" && !isQueryCall(one),
      readsOnlyNull: returnsNull,
    }),
  });
  const notes = [
    ...(isText ? ['a missing key is read as "": --initial sets another value'] : []),
    ...answerNotes(known, model, options.initial),
    ...first.callNotes.sentences,
    ...(verdict.verdict === "holds" ? [...first.keys.notes, ...firstNotes(blind)] : []),
    ...first.verdictNotes,
    ...(verdict.notes ?? []),
  ];
  return notes.length === 0 ? verdict : { ...verdict, notes };
};

/** The translated operations of a history, for a separate object per key. */
export const localOperations = (history: RecordedHistory, model: HistoryModel): Operations => {
  // An expansion may repeat an operation.
  const operations = [...new Set(model.expanded?.(history, undefined) ?? history.operations)];
  return objectOperations({ ...history, operations }, modelFor(history, model, true));
};

/** All operations of a history in their reported form, except those that failed. */
export const tellRecorded = (history: RecordedHistory, model: HistoryModel): readonly ToldOperation[] =>
  new OperationReporter(history, modelFor(history, model, true).specification(undefined)).all(
    localOperations(history, model),
  );
