import { fixedAndFreshSeeds } from "../../../../test/support/scale.ts";
import type { ConsistencyModel } from "../transactions/consistency-models.ts";
import type { ListAppendTransaction, RegisterTransaction } from "../transactions/transaction.ts";
import type { TransactionsVerdict } from "../transactions/transactions-verdict.ts";
import { assertSame } from "./assert-same.ts";
import {
  type ComesBefore,
  explainsInOrder,
  explainsSchedule,
  hasSerialOrder,
  hasSnapshotOrder,
  inAnyOrder,
  inRealTimeOrder,
  inSessionOrder,
} from "./brute-force-transactions.ts";

/** The serializable models, each with its ordering constraint. */
export const serialModels: readonly (readonly [ConsistencyModel, ComesBefore])[] = [
  ["serializable", inAnyOrder],
  ["strong-session-serializable", inSessionOrder],
  ["strict-serializable", inRealTimeOrder],
];

/** A history generator and the checker to compare with brute force. */
export interface TransactionComparison<T extends ListAppendTransaction | RegisterTransaction> {
  readonly histories: number;
  readonly historyOf: (seed: number) => T[];
  readonly check: (history: readonly T[], options: { readonly consistency: ConsistencyModel }) => TransactionsVerdict;
  /** If true, an unknown verdict fails the test. */
  readonly decidesAll: boolean;
}

/** The number of histories per verdict. */
export interface VerdictCounts {
  holds: number;
  violated: number;
  unknown: number;
}

/** Asserts that a witness is a legal serial order that contains every committed transaction. */
const assertValidOrder = <T extends ListAppendTransaction | RegisterTransaction>(
  history: readonly T[],
  { order }: { readonly order?: readonly number[] },
  before: ComesBefore,
  context: () => string,
): void => {
  assertSame(order !== undefined && explainsInOrder(order.map((at) => history[at]!) as never, before), true, context);
  const placed = new Set(order);
  for (const [at, { status }] of history.entries()) if (status === "ok") assertSame(placed.has(at), true, context);
};

/** Compares verdicts with a brute-force search over serial orders, and verifies each witness. */
export const compareWithSerialOrders = <T extends ListAppendTransaction | RegisterTransaction>({
  histories,
  historyOf,
  check,
  decidesAll,
}: TransactionComparison<T>): VerdictCounts => {
  const seen: VerdictCounts = { holds: 0, violated: 0, unknown: 0 };
  for (const seed of fixedAndFreshSeeds(histories)) {
    const history = historyOf(seed);
    for (const [consistency, before] of serialModels) {
      const context = (): string => `${consistency}, seed ${seed}: ${JSON.stringify(history)}`;
      const result = check(history, { consistency });
      seen[result.verdict]++;
      if (result.verdict === "unknown" && !decidesAll) continue;
      assertSame(result.verdict, hasSerialOrder(history as never, before) ? "holds" : "violated", context);
      if (result.verdict === "holds") assertValidOrder(history, result, before, context);
    }
  }
  return seen;
};

/**
 * Compares snapshot-isolation verdicts with brute force. `onlySnapshots` is the number of histories whose witness is a
 * schedule of snapshots and commits rather than a serial order.
 */
export const compareWithSnapshots = <T extends ListAppendTransaction | RegisterTransaction>({
  histories,
  historyOf,
  check,
}: Omit<TransactionComparison<T>, "decidesAll">): VerdictCounts & { onlySnapshots: number } => {
  const seen = { holds: 0, violated: 0, unknown: 0, onlySnapshots: 0 };
  for (const seed of fixedAndFreshSeeds(histories)) {
    const history = historyOf(seed);
    const context = (): string => `seed ${seed}: ${JSON.stringify(history)}`;
    const result = check(history, { consistency: "snapshot-isolation" });
    seen[result.verdict]++;
    if (result.verdict === "unknown") continue;
    assertSame(result.verdict, hasSnapshotOrder(history as never) ? "holds" : "violated", context);
    if (result.verdict !== "holds" || result.order !== undefined) continue;
    assertSame(explainsSchedule(history as never, result.schedule!), true, context);
    seen.onlySnapshots++;
  }
  return seen;
};
