import { decimalOf } from "../decimals.ts";
import { isRead, standardName } from "../formats/function-names.ts";
import { isMap } from "../formats/record-fields.ts";
import type { RecordedHistory } from "../formats/recorded-history.ts";
import { isTransaction, keyingOf } from "./keying.ts";

/** Function names that identify a model. */
const models: { readonly [name: string]: string } = {
  enqueue: "queue",
  dequeue: "queue",
  drain: "queue",
  acquire: "lock",
  release: "lock",
  transfer: "bank",
  generate: "unique-ids",
  echo: "echo",
  fetchadd: "counter",
  broadcast: "broadcast",
  send: "kafka",
  poll: "kafka",
  contains: "set",
  remove: "set",
};

/** Whether some transactional read returns a scalar, which rules out list-append. */
const readsScalars = ({ operations }: RecordedHistory, keying: ReturnType<typeof keyingOf>): boolean =>
  operations.some(({ result }) => {
    const results = keying === "pairs" && Array.isArray(result) ? (result[1] as unknown) : result;
    return (
      isTransaction(results) &&
      (results as unknown[][]).some(([, , value = null]) => value !== null && !Array.isArray(value))
    );
  });

/** Detects the workload of a transaction history from its micro-operations. */
const workloadOf = (history: RecordedHistory, keying: ReturnType<typeof keyingOf>): string => {
  const kinds = new Set<unknown>();
  for (const { argument } of history.operations) {
    const transaction = keying === "pairs" ? (argument as readonly unknown[])[1] : argument;
    if (isTransaction(transaction)) for (const [kind] of transaction as readonly string[][]) kinds.add(kind);
  }
  if (kinds.has("send") || kinds.has("poll")) return "kafka";
  if (kinds.has("append")) return "list-append";
  return kinds.has("w") || kinds.has("write") || readsScalars(history, keying) ? "rw-register" : "list-append";
};

const microOperations: ReadonlySet<unknown> = new Set(["r", "read", "w", "write", "append", "send", "poll"]);

/** Distinguishes a transaction from an ordinary value that happens to be a list of pairs. */
const hasMicroOperations = (value: unknown): boolean =>
  isTransaction(value) && (value as unknown[][]).some(([kind]) => microOperations.has(kind));

const isBalances = (value: unknown): boolean =>
  isMap(value) && Object.values(value).every((balance) => decimalOf(balance) !== undefined);

/** Guesses the name of a history's model from the functions that it calls. */
export const guessModel = (history: RecordedHistory): string => {
  const { operations } = history;
  const names = new Set([...new Set(operations.map(({ name }) => name ?? "txn"))].map(standardName));
  const has = (...some: readonly string[]): boolean => some.some((name) => names.has(name));
  const keying = keyingOf(history);
  for (const name of names) if (Object.hasOwn(models, name)) return models[name]!;
  if (has("txn") || operations.some(({ argument }) => hasMicroOperations(argument))) return workloadOf(history, keying);
  const returnsLists = operations.some(
    ({ name, result }) =>
      (/^r(?:ead)?$/i.test(name ?? "") || (isRead(name ?? "") && has("add"))) &&
      Array.isArray(keying === "pairs" && Array.isArray(result) && result.length === 2 ? result[1] : result),
  );
  if (has("append")) return returnsLists ? "list-append" : "kv";
  // If a test marks final reads, its earlier reads may be stale, so choose the eventually consistent ("g-") model.
  if (has("add"))
    return `${operations.some(({ isFinal }) => isFinal === true) ? "g-" : ""}${returnsLists ? "set" : "counter"}`;
  if (names.size === 1 && has("read") && operations.some(({ result }) => isBalances(result))) return "bank";
  // Operations that name a key imply several registers.
  if (keying !== "none") return "kv";
  return has("cas") ? "cas-register" : "register";
};
