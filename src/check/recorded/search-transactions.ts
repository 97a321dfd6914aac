import { checkSequentialConsistency } from "../consistency/sequential-consistency.ts";
import type { Operation } from "../history.ts";
import { type CheckLimits, checkLinearizability } from "../linearizability/linearizability.ts";
import type { Key } from "../specifications/key-value.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import type { ConsistencyModel } from "../transactions/consistency-models.ts";
import type { Transaction } from "../transactions/transaction.ts";
import type { RecordedVerdict, ToldOperation } from "./recorded-verdict.ts";
import { describeTransaction, type TransactionPart } from "./transaction-history.ts";

type Parts = readonly TransactionPart[];
type Registers = ReadonlyMap<Key, unknown>;

/** Several registers, of which one operation reads and writes some. */
const registers = (initial: unknown): Specification<Registers, Parts, Parts> => ({
  name: "registers",
  init: () => new Map(),
  step: (state, input, output) => {
    let after: Map<Key, unknown> | undefined;
    for (const { kind, key, value } of output ?? input) {
      const current = after ?? state;
      if (kind !== "read") after = new Map(current).set(key, value);
      else if (output !== undefined && value !== undefined) {
        const held = current.has(key) ? current.get(key) : initial;
        if (held !== value) return illegal;
      }
    }
    return after ?? state;
  },
  readOnly: (input) => input.every(({ kind }) => kind === "read"),
  describe: (input, output) => describeTransaction({ operations: output ?? input }),
});

/** What a search needs to know of sessions and time to decide a model; undefined where it cannot. */
const searches: { readonly [Model in ConsistencyModel]?: "real time" | "sessions" | "none" } = {
  "strict-serializable": "real time",
  "strong-session-serializable": "sessions",
  serializable: "none",
};

/** Steps of a search whose history no other checker could decide. */
const stepsMaxDefault = 3_000_000;

/**
 * Decides by search whether transactions on registers have a serial order: for histories in which values are written twice,
 * so that nothing tells who read from whom. Undefined where the model is not one of serial orders.
 */
export const searchTransactions = (
  transactions: readonly Transaction<TransactionPart>[],
  consistency: ConsistencyModel,
  { initial = null, ...limits }: CheckLimits & { readonly initial?: unknown },
  told: (transaction: number) => ToldOperation,
): RecordedVerdict | undefined => {
  const kept = searches[consistency];
  if (kept === undefined) return undefined;
  const numbers = new Map<Operation<Parts, Parts>, number>();
  for (const [number, { process, operations, invokedAt, returnedAt, status }] of transactions.entries()) {
    if (status === "fail") continue;
    const isOk = status === "ok" && returnedAt !== undefined;
    const client = kept === "none" ? number : process;
    const operation = { process: client, input: operations, invokedAt };
    numbers.set(isOk ? { ...operation, output: operations, returnedAt } : operation, number);
  }
  const check = kept === "real time" ? checkLinearizability : checkSequentialConsistency;
  const result = check([...numbers.keys()], registers(initial), { stepsMax: stepsMaxDefault, ...limits });
  const tell = (operations: readonly Operation<Parts, Parts>[]): readonly ToldOperation[] =>
    operations.map((operation) => told(numbers.get(operation)!));
  if (result.verdict === "holds") return { verdict: "holds", witness: tell(result.witness) };
  if (result.verdict === "unknown") return { verdict: "unknown", reason: result.reason };
  const { sentence, minimal, operations } = result.culprit;
  return { verdict: "violated", culprit: { sentence, minimal, operations: tell(operations) } };
};
