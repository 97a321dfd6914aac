/*
 * An answer of a counter or a bank depends on every update before it, but the fast checks blame only the answers. The
 * updates commute, so those that were acknowledged before the counterexample are summed up in its start state.
 */
import { distinctText, type Locate } from "../linearizability/culprit-sentence.ts";
import { type CheckLimits, checkLinearizability } from "../linearizability/linearizability.ts";
import type { Culprit } from "../linearizability/linearizability-culprit.ts";
import { undecided } from "../linearizability/monitors/monitor.ts";
import { bankTotalModel, noOverdraftModel } from "../models/bank-model.ts";
import { checkTotals } from "../models/bank-monitor.ts";
import type { Accounts, BankState } from "../models/bank-state.ts";
import type { HistoryModel } from "../models/history-model.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { withEvidence } from "./evidence.ts";
import type { SourcedOperation } from "./object-history.ts";
import { isQueryCall } from "./observations.ts";

type Operations = readonly SourcedOperation[];
type AnySpecification = Specification<unknown, unknown, unknown>;

/** Operations that start in the state `before`, to which the updates in `earlier` lead. */
export interface Excerpt {
  readonly operations: Operations;
  readonly before: readonly [unknown];
  readonly earlier: Operations;
  /** `earlier` is in the order of the responses, which need not be the order in which the updates took effect. */
  readonly isSum: true;
}

const endOf = ({ record }: SourcedOperation): number => record.returnEvent ?? Number.POSITIVE_INFINITY;

/**
 * The `shown` operations of one object, with every update that their answers may include. With `sumsUp`, the updates
 * that they must all include go into the start state instead.
 */
const excerptOf = (all: Operations, shown: Operations, specification: AnySpecification, sumsUp: boolean): Excerpt => {
  const answered = shown.filter(({ output }) => output !== undefined);
  const from = answered.reduce((first, { record }) => Math.min(first, record.invokeEvent), Number.POSITIVE_INFINITY);
  const to = answered.reduce((last, one) => Math.max(last, endOf(one)), 0);
  const isShown = new Set(shown);
  const needed = all.filter((one) => isShown.has(one) || (!isQueryCall(one.record) && one.record.invokeEvent < to));
  let state = specification.init();
  const earlier = new Set<SourcedOperation>();
  for (const update of sumsUp ? needed.filter((one) => endOf(one) < from).sort((a, b) => endOf(a) - endOf(b)) : []) {
    const after = specification.step(state, update.input, undefined);
    // A transfer that would overdraw an account in this order stays in the excerpt.
    if (after === illegal) continue;
    state = after;
    earlier.add(update);
  }
  return { operations: needed.filter((one) => !earlier.has(one)), before: [state], earlier: [...earlier], isSum: true };
};

/** How to check an excerpt again. */
interface Recheck {
  readonly specification: AnySpecification;
  /** Whether the answers of these operations must include every update that was acknowledged before them. */
  readonly sumsUp: (shown: Operations) => boolean;
  readonly isViolated: (excerpt: Excerpt) => boolean;
  readonly expired: (() => boolean) | undefined;
}

/** The blamed operations of one object, with the updates and the other answers that they need to be a violation. */
export const sumEvidence = (all: Operations, blamed: Operations, recheck: Recheck): Excerpt => {
  const { specification, sumsUp, isViolated, expired } = recheck;
  const excerpt = (numbers: readonly number[]): Excerpt => {
    const shown = numbers.map((at) => all[at]!);
    return excerptOf(all, shown, specification, sumsUp(shown));
  };
  const isBlamed = new Set(blamed);
  const numbers = withEvidence({
    blamed: [...all.keys()].filter((at) => isBlamed.has(all[at]!)),
    candidates: () => [...all.keys()].filter((at) => all[at]!.output !== undefined),
    isEnough: (shown) => isViolated(excerpt(shown)),
    overhead: all.length / 4,
    expired,
  });
  return excerpt(numbers ?? [...all.keys()]);
};

/** The steps for checking one excerpt for linearizability. */
const stepsMax = 200_000;

/** A bank's state as a value of `--initial`. */
const accountsOf = (state: unknown): Accounts | undefined => {
  const { balances } = state as BankState;
  return typeof balances === "object" ? balances : undefined;
};

/** Whether transfers have a part in a bank's violation. No transfer changes the total, or excuses a negative balance. */
const restsOnTransfers = ({ name }: HistoryModel, specification: AnySpecification, blamed: Operations): boolean => {
  if (name === bankTotalModel.name) return false;
  const outputs = blamed.map(({ output }) => output as Accounts | undefined);
  return checkTotals(outputs, accountsOf(specification.init()), name !== noOverdraftModel.name) === undecided;
};

/** The number of transfers that are examined as possibly lost. Each takes one check of the excerpt. */
const candidatesMax = 16;

/** Names the acknowledged transfer that a read doesn't show, if the excerpt is linearizable without just that one. */
const lostTransferText = (
  operations: Operations,
  read: SourcedOperation,
  specification: AnySpecification,
  holds: (part: Operations) => boolean,
  locate: Locate<unknown, unknown>,
): string | undefined => {
  const acknowledged = operations.filter((one) => !isQueryCall(one.record) && endOf(one) < read.record.invokeEvent);
  if (!isQueryCall(read.record) || acknowledged.length > candidatesMax) return undefined;
  const lost = acknowledged.filter((transfer) => holds(operations.filter((one) => one !== transfer)));
  if (lost.length === 0) return undefined;
  const named = (one: SourcedOperation): string => distinctText(specification, one, operations, locate);
  return `${named(read)} lacks ${lost.map(named).join(" or ")}, which had returned before the read was called: without that transfer, these operations are linearizable`;
};

/** Whether a state is that of a bank before any read has shown its balances. */
export const isUnknownBank = ({ functions }: HistoryModel, state: unknown): boolean =>
  "transfer" in functions && (state === null || (state as BankState).balances === "unknown");

/** `sumEvidence` for a culprit of the monitor of a counter or a bank. Undefined for any other culprit. */
export const monitorEvidence = (
  history: Operations,
  { key, operations, minimal, best, misfit }: Culprit<unknown, unknown, unknown>,
  model: HistoryModel,
  specification: AnySpecification,
  limits: CheckLimits,
  locate: Locate<unknown, unknown>,
): (Excerpt & { readonly sentence?: string }) | undefined => {
  if (minimal || best.order.length > 0) return undefined;
  const blamed = operations as Operations;
  const isBank = "transfer" in model.functions;
  if (!(isBank ? restsOnTransfers(model, specification, blamed) : "fetchadd" in model.functions)) return undefined;
  const verdictOf = (part: Operations, state: unknown): string => {
    const fromThere = model.specification(isBank ? accountsOf(state) : state);
    return checkLinearizability(part, fromThere, { ...limits, stepsMax, explainStepsMax: 0 }).verdict;
  };
  const isViolated = ({ operations: part, before }: Excerpt): boolean => verdictOf(part, before[0]) === "violated";
  const all = history.filter(({ input }) => specification.keyOf?.(input) === key);
  const excerpt = sumEvidence(all, blamed, { specification, sumsUp: () => true, isViolated, expired: limits.expired });
  if (!isBank) return excerpt;
  const holds = (part: Operations): boolean => verdictOf(part, excerpt.before[0]) === "holds";
  const sentence = lostTransferText(excerpt.operations, misfit as SourcedOperation, specification, holds, locate);
  const named = sentence === undefined ? excerpt : { ...excerpt, sentence };
  // Until a read shows the balances, transfers leave them unknown.
  return isUnknownBank(model, specification.init()) ? { ...named, before: [specification.init()], earlier: [] } : named;
};
