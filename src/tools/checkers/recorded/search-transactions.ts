import { checkSequentialConsistency } from "../consistency/sequential-consistency.ts";
import type { Operation } from "../history.ts";
import { type CheckLimits, checkLinearizability } from "../linearizability/linearizability.ts";
import type { Key } from "../specifications/key-value.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import type { ConsistencyModel } from "../transactions/consistency-models.ts";
import type { Transaction } from "../transactions/transaction.ts";
import { initialOfKey } from "./initial-value.ts";
import { atLimit, type ReadingVerdict, type ToldOperation } from "./recorded-verdict.ts";
import { startOf } from "./start-state.ts";
import { describeTransaction, type TransactionPart } from "./transaction-history.ts";

type Parts = readonly TransactionPart[];
type Registers = ReadonlyMap<Key, unknown>;

/** A set of registers on which each transaction is one atomic operation. */
const registers = (initial: unknown): Specification<Registers, Parts, Parts> => ({
  name: "registers",
  init: () => new Map(),
  step: (state, input, output) => {
    let after: Map<Key, unknown> | undefined;
    for (const { kind, key, value } of output ?? input) {
      const current = after ?? state;
      if (kind !== "read") after = new Map(current).set(key, value);
      else if (output !== undefined && value !== undefined) {
        const held = current.has(key) ? current.get(key) : initialOfKey(initial, key);
        if (held !== value) return illegal;
      }
    }
    return after ?? state;
  },
  readOnly: (input) => input.every(({ kind }) => kind === "read"),
  describe: (input, output) => describeTransaction({ operations: output ?? input }),
});

/** The order that a serial execution must respect, for each model that the search supports. */
const requiredOrders: { readonly [Model in ConsistencyModel]?: "real time" | "sessions" | "none" } = {
  "strict-serializable": "real time",
  "strong-session-serializable": "sessions",
  serializable: "none",
};

/** The default step limit of this fallback search. */
const stepsMaxDefault = 3_000_000;

/**
 * Searches for a serial order of register transactions. This is the fallback if the dependency graph is inconclusive,
 * for example because values repeat. Each transaction becomes one operation for the linearizability or sequential
 * consistency checker. Returns `undefined` for models that are not a form of serializability.
 */
export const searchTransactions = (
  transactions: readonly Transaction<TransactionPart>[],
  consistency: ConsistencyModel,
  { initial = null, ...limits }: CheckLimits & { readonly initial?: unknown },
  report: (transaction: number) => ToldOperation,
): ReadingVerdict | undefined => {
  const requiredOrder = requiredOrders[consistency];
  if (requiredOrder === undefined) return undefined;
  const numbers = new Map<Operation<Parts, Parts>, number>();
  for (const [number, { process, operations, invokedAt, returnedAt, status }] of transactions.entries()) {
    if (status === "fail") continue;
    const isOk = status === "ok" && returnedAt !== undefined;
    const client = requiredOrder === "none" ? number : process;
    const operation = { process: client, input: operations, invokedAt };
    numbers.set(isOk ? { ...operation, output: operations, returnedAt } : operation, number);
  }
  const check = requiredOrder === "real time" ? checkLinearizability : checkSequentialConsistency;
  const specification = registers(initial);
  const result = check([...numbers.keys()], specification, { stepsMax: stepsMaxDefault, ...limits });
  const reportOne = (operation: Operation<Parts, Parts>): ToldOperation => report(numbers.get(operation)!);
  if (result.verdict === "holds") return { verdict: "holds", witness: result.witness.map(reportOne) };
  if (result.verdict === "unknown") return atLimit(result.reason);
  const { culprit } = result;
  const { sentence, minimal, operations } = culprit;
  const start = "earlier" in culprit ? startOf(specification, culprit, reportOne, Object.fromEntries) : {};
  return { verdict: "violated", culprit: { sentence, minimal, operations: operations.map(reportOne), ...start } };
};
