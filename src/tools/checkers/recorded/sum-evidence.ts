/*
 * An answer of a counter or a bank depends on every update before it, but the fast checks blame only the answers. The
 * updates commute, so those that were acknowledged before the counterexample are summed up in its start state.
 */
import { type CheckLimits, checkLinearizability } from "../linearizability/linearizability.ts";
import type { Culprit } from "../linearizability/linearizability-culprit.ts";
import { undecided } from "../linearizability/monitors/monitor.ts";
import { noOverdraftModel } from "../models/bank-model.ts";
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
interface Excerpt {
  readonly operations: Operations;
  readonly before: readonly [unknown];
  readonly earlier: Operations;
}

const endOf = ({ record }: SourcedOperation): number => record.returnEvent ?? Number.POSITIVE_INFINITY;

/**
 * The `shown` operations of one object, with every update that their answers may include. With `sumsUp`, the updates
 * that they must all include go into the start state instead.
 */
export const excerptOf = (
  all: Operations,
  shown: Operations,
  specification: AnySpecification,
  sumsUp: boolean,
): Excerpt => {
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
  return { operations: needed.filter((one) => !earlier.has(one)), before: [state], earlier: [...earlier] };
};

/** The steps for checking one excerpt again. */
const stepsMax = 200_000;

/** A monitor's counterexample of a counter or a bank, with the calls that it rests on. Undefined if it needs none. */
export const sumEvidence = (
  history: Operations,
  { key, operations, minimal, best }: Culprit<unknown, unknown, unknown>,
  model: HistoryModel,
  specification: AnySpecification,
  limits: CheckLimits,
): Excerpt | undefined => {
  const isBank = "transfer" in model.functions;
  if (minimal || best.order.length > 0 || !(isBank || "fetchadd" in model.functions)) return undefined;
  const initialOf = (state: unknown): unknown => {
    const { balances } = state as BankState;
    return isBank ? (balances === "unknown" ? undefined : balances) : state;
  };
  const initial = initialOf(specification.init());
  const outputs = operations.map(({ output }) => output as Accounts | undefined);
  // No transfer changes the total, or excuses a negative balance.
  if (model.findViolation !== undefined) return undefined;
  if (isBank && checkTotals(outputs, initial as Accounts, model.name !== noOverdraftModel.name) !== undecided)
    return undefined;
  const all = history.filter(({ input }) => specification.keyOf?.(input) === key);
  const excerpt = (shown: readonly number[]): Excerpt => {
    const whole = excerptOf(all, shown.map((at) => all[at]!), specification, true);
    // Until a read shows the balances, transfers leave them unknown.
    return initial === undefined ? { ...whole, before: [specification.init()], earlier: [] } : whole;
  };
  const isEnough = (shown: readonly number[]): boolean => {
    const { operations: part, before } = excerpt(shown);
    const fromThere = model.specification(initialOf(before[0]));
    return checkLinearizability(part, fromThere, { ...limits, stepsMax, explainStepsMax: 0 }).verdict === "violated";
  };
  const isBlamed = new Set(operations);
  const blamed = [...all.keys()].filter((at) => isBlamed.has(all[at]!));
  const reads = [...all.keys()].filter((at) => all[at]!.output !== undefined);
  const search = { blamed, candidates: () => reads, isEnough, overhead: all.length / 10, expired: limits.expired };
  return excerpt(withEvidence(search) ?? [...new Set([...blamed, ...reads])]);
};
