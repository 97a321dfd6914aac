import { counted } from "../../../model/text/numbers.ts";
import { checkCausalConsistency } from "../consistency/causal-consistency.ts";
import { checkPramConsistency } from "../consistency/pram-consistency.ts";
import { checkDelivery } from "../consistency/queue-delivery.ts";
import type { ReadWriteHistory } from "../consistency/reads-from.ts";
import { checkSequentialConsistency } from "../consistency/sequential-consistency.ts";
import {
  checkMonotonicReads,
  checkMonotonicWrites,
  checkReadYourWrites,
  checkWritesFollowReads,
  type SessionVerdict,
} from "../consistency/session-guarantees.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import type { History } from "../history.ts";
import { type Locate, setAnswerText } from "../linearizability/culprit-sentence.ts";
import { type CheckLimits, checkAndLocate } from "../linearizability/linearizability.ts";
import type { HistoryModel } from "../models/history-model.ts";
import { totalQueueModel } from "../models/unordered-queue-models.ts";
import type { DeliveryInput } from "../specifications/collection-operations.ts";
import type { Specification } from "../specifications/specification.ts";
import { checkIntervals } from "./check-intervals.ts";
import { checkLog } from "./check-log.ts";
import type { SourcedOperation } from "./object-history.ts";
import type { OperationReporter } from "./operation-reporter.ts";
import { plainCauseOf } from "./plain-causes.ts";
import { atLimit, type ReadingVerdict, type ToldOperation } from "./recorded-verdict.ts";
import { skipsUpdates, startOf } from "./start-state.ts";
import { isUnknownBank, monitorEvidence } from "./sum-evidence.ts";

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
  | "log"
  | "delivery";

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
  "delivery",
];

/** Options of `checkRecorded`. */
export interface RecordedCheck extends CheckLimits {
  readonly consistency: ObjectConsistency;
  /** The initial value of the object. Defaults to that of the model. */
  readonly initial?: unknown;
}

type Operations = readonly SourcedOperation[];

type Checker = (
  operations: Operations,
  specification: Specification<unknown, unknown, unknown>,
  reporter: OperationReporter,
  check: RecordedCheck,
  subject: { readonly history: RecordedHistory; readonly model: HistoryModel },
) => ReadingVerdict;

/** A hint for an unknown verdict, naming a weaker check that always finishes. */
const weakerCheck = ({ name, monitor }: Specification<unknown, unknown, unknown>): string => {
  if (monitor === undefined) return "";
  if (name === "bank") return "; --model bank-total is weaker, and fast to check";
  return name === "set" || name === "counter" ? "; --consistency interval is weaker, and fast to check" : "";
};

const linearizable: Checker = (operations, specification, reporter, limits, { model }) => {
  const locate: Locate<unknown, unknown> = (operation) => reporter.locate(operation);
  const result = checkAndLocate(operations, specification, limits, locate);
  if (result.verdict === "holds") return { verdict: "holds", witness: reporter.all(result.witness) };
  if (result.verdict === "unknown") return atLimit(`${result.reason}${weakerCheck(specification)}`);
  const culprit = {
    ...result.culprit,
    ...monitorEvidence(operations, result.culprit, model, specification, limits, locate),
  };
  const { key, sentence, minimal, misfit, best, misfitText, earlier = [] } = culprit;
  const plain = plainCauseOf(misfit, operations, specification, model);
  const involved = [...new Set([...culprit.operations, ...(plain?.laterWrite ? [plain.laterWrite] : [])])];
  const text = misfitText ?? setAnswerText(specification, misfit, operations);
  const isStartUnknown =
    culprit.before.every((state) => isUnknownBank(model, state)) ||
    (earlier.length === 0 && skipsUpdates(specification, operations, culprit.operations as Operations));
  return {
    verdict: "violated",
    culprit: {
      sentence: plain?.sentence ?? sentence,
      ...(key === undefined ? {} : { key }),
      operations: involved.map((one) => reporter.report(one, one === misfit ? text : undefined)),
      minimal,
      ...startOf(specification, culprit, (operation) => reporter.report(operation)),
      ...(isStartUnknown && { isStartUnknown }),
      misfit: involved.indexOf(misfit),
      best: reporter.states(involved, best.before, best.order),
    },
  };
};

/**
 * The parts of one call, such as the dequeues of a drain, share the call's time interval. Program order needs them to
 * be sequential, so this shrinks all parts but the last to the instant of the invocation.
 */
const withPartsInTurn = (operations: Operations): Operations =>
  operations.map((operation, at) =>
    operation.returnedAt !== undefined && operation.record === operations[at + 1]?.record
      ? { ...operation, returnedAt: operation.invokedAt }
      : operation,
  );

const sequential: Checker = (operations, specification, reporter, limits) => {
  const result = checkSequentialConsistency(withPartsInTurn(operations), specification, limits);
  if (result.verdict === "holds") return { verdict: "holds", witness: reporter.all(result.witness) };
  if (result.verdict === "unknown") return atLimit(result.reason);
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
    if (result.verdict === "unknown") return atLimit(result.reason);
    if (result.verdict === "holds") {
      // Every view has all writes, so each is converted only once.
      const told = new Map<unknown, ToldOperation>(operations.map((one) => [one, reporter.report(one)]));
      const views = result.views.map(({ process, order }) => ({ process, order: order.map((one) => told.get(one)!) }));
      return { verdict: "holds", views };
    }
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
    return reporter.violated(result.culprit);
  };

const interval =
  (isFinalOnly: boolean): Checker =>
  (operations, specification, reporter, { expired }, { history }) =>
    checkIntervals(history, operations, { specification, isFinalOnly, reporter, expired });

const log: Checker = (all, _specification, reporter, { expired }, { history }) => {
  const { violation, reason, finding, isAtLimit, notes = [] } = checkLog(history, expired);
  if (violation === undefined)
    return reason === undefined
      ? { verdict: "holds", notes }
      : { verdict: "unknown", reason, notes, isAtLimit, ...(finding && { finding }) };
  const { sentence, key, operations } = violation;
  const involved = all.filter(({ record }) => operations.includes(record));
  return {
    verdict: "violated",
    culprit: { sentence, key, operations: reporter.all(involved) },
    ...(finding && { finding }),
  };
};

type Elements = readonly (string | number)[];

const delivery: Checker = (operations, specification, reporter, limits, { model }) => {
  const mayRepeat = model.name === totalQueueModel.name;
  const history = operations as History<DeliveryInput, Elements>;
  const initial = specification.init() as Elements;
  const { culprit, reason, undelivered, repeated } = checkDelivery(history, initial, mayRepeat, limits);
  if (culprit !== undefined) return reporter.violated(culprit);
  if (reason !== undefined) return atLimit(reason);
  const missing = `no client received ${counted(undelivered, "acknowledged element")}`;
  if (mayRepeat && undelivered > 0) {
    return {
      verdict: "unknown",
      reason: `${missing}, which may be lost: drain the queue at the end, without timeouts`,
    };
  }
  const notes = [
    ...(undelivered > 0 ? [missing] : []),
    ...(repeated > 0 ? [`${counted(repeated, "element")} delivered again`] : []),
  ];
  return { verdict: "holds", notes };
};

/** The check of one object for each consistency model. */
export const checkers: { readonly [Consistency in ObjectConsistency]: Checker } = {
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
  log,
  delivery,
};
