import type { Port } from "../../../model/index.ts";

/** An operation on the list under a key. A read gets its value when it is executed. */
export type StoreOperation =
  | { readonly kind: "append"; readonly key: number; readonly value: string }
  | { readonly kind: "read"; readonly key: number; readonly value?: readonly string[] };

/**
 * Transactions on lists that only grow, so that each read shows the order of the writes. A client has one transaction
 * pending at a time.
 */
export interface TransactionalStore extends Port {
  readonly requests: {
    /** Executes at least one operation, in order, and tries to commit. */
    readonly transact: (operations: readonly StoreOperation[]) => void;
  };
  readonly indications: {
    /** All operations took effect. The reads have their values. */
    readonly committed: (operations: readonly StoreOperation[]) => void;
    /** No operation took effect. */
    readonly aborted: () => void;
  };
}

/** Lists by key. */
export type Lists = Map<number, readonly string[]>;

/** Executes an operation in the private `writes` of a transaction. `stored` is the list without these writes. */
export const execute = (operation: StoreOperation, writes: Lists, stored: readonly string[] = []): StoreOperation => {
  const list = writes.get(operation.key) ?? stored;
  if (operation.kind === "read") return { ...operation, value: list };
  writes.set(operation.key, [...list, operation.value]);
  return operation;
};

/** Two operations conflict if they have the same key and one of them writes. */
export const conflicts = (a: StoreOperation, b: StoreOperation): boolean =>
  a.key === b.key && (a.kind === "append" || b.kind === "append");
