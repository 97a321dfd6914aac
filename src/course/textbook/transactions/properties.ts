import type { NodeId } from "../../../model/index.ts";
import {
  type AnyProperty,
  type ConsistencyModel,
  checkListAppend,
  type ListAppendTransaction,
  property,
  TooHardError,
  type TransactionAnomaly,
} from "../../../tools/checkers/index.ts";
import type { StoreOperation } from "./transactional-store.ts";

const isEnd = (name: string): boolean => name === "committed" || name === "aborted";

const explain = (
  { kind, transactions, steps, sentence }: TransactionAnomaly,
  history: readonly ListAppendTransaction[],
): string => {
  const owners = transactions
    .map((at) => `T${at} is the transaction of process ${history[at]!.process} in event ${history[at]!.invokedAt}`)
    .join(", ");
  if (steps === undefined) return `anomaly ${kind}: ${sentence}. ${owners}`;
  const cycle = `T${steps[0]!.from}${steps.map(({ dependency, to }) => ` -${dependency}-> T${to}`).join("")}`;
  return `dependency cycle ${cycle} (${kind}): ${steps.map((step) => step.sentence).join("; ")}. ${owners}`;
};

/** The transaction checker judges what the clients of a `TransactionalStore` saw. */
export const isolation = (consistency: ConsistencyModel): AnyProperty =>
  property<ListAppendTransaction[]>({
    id: "TX1",
    name: `Isolation level ${consistency}`,
    kind: "safety",
    text: `The history has no anomaly that the level ${consistency} forbids.`,
    init: () => [],
    on(history, { node, name, args, event }, report) {
      const operations = args[0] as readonly StoreOperation[];
      if (name === "transact") history.push({ process: node, operations, invokedAt: event, status: "info" });
      if (!isEnd(name)) return;
      const at = history.findLastIndex(({ process }) => process === node);
      const ended = { ...history[at]!, returnedAt: event };
      history[at] = name === "committed" ? { ...ended, operations, status: "ok" } : { ...ended, status: "fail" };
      if (name === "committed") report.premise();
    },
    end(history, _prospect, report) {
      const result = checkListAppend(history, { consistency });
      if (result.verdict === "unknown") throw new TooHardError(result.reason);
      if (result.verdict === "holds") return;
      const events = result.culprit.transactions.flatMap((at) => [history[at]!.invokedAt, history[at]!.returnedAt]);
      report.violated(explain(result.culprit, history), ...events.filter((event) => event !== undefined));
    },
  });

/** TX2: every transaction ends. A deadlock violates this. */
export const transactionsEnd: AnyProperty = property<Set<NodeId>>({
  id: "TX2",
  name: "Termination",
  kind: "liveness",
  text: "Every transaction of a correct client commits or aborts.",
  init: () => new Set(),
  on(pending, { kind, node, name }, report) {
    if (kind === "crash" || isEnd(name)) pending.delete(node);
    if (name !== "transact") return;
    report.premise();
    pending.add(node);
  },
  pending: (pending) =>
    pending.size === 0 ? null : [...pending].map((node) => `process ${node} waits forever`).join(", and "),
});

/**
 * TX3: a transaction that runs alone commits. Without this property, a store that aborts every transaction would be
 * correct.
 */
export const abortsNeedConcurrency: AnyProperty = property<Map<NodeId, "alone" | "concurrent">>({
  id: "TX3",
  name: "Abort validity",
  kind: "safety",
  text: "A transaction that runs alone commits.",
  init: () => new Map(),
  on(pending, { node, name, event }, report) {
    if (name === "transact" && pending.set(node, "alone").size > 1)
      for (const client of pending.keys()) pending.set(client, "concurrent");
    if (!isEnd(name)) return;
    if (pending.get(node) === "alone") {
      report.premise();
      if (name === "aborted") report.violated(`the transaction of process ${node} aborts, though it ran alone`, event);
    }
    pending.delete(node);
  },
});
