import type { Key } from "../specifications/key-value.ts";

/** A scalar value. Write each value at most once per key, so that it identifies its writer. */
export type TransactionValue = string | number | boolean;

/** An append to, or a read of, an append-only list. A read has no `value` if its result is unknown. */
export type ListAppendOperation =
  | { readonly kind: "append"; readonly key: Key; readonly value: TransactionValue }
  | { readonly kind: "read"; readonly key: Key; readonly value?: readonly TransactionValue[] | null };

/** A register write or read. A read's `value` is null for the initial value, and absent if the result is unknown. */
export type RegisterOperation =
  | { readonly kind: "write"; readonly key: Key; readonly value: TransactionValue }
  | { readonly kind: "read"; readonly key: Key; readonly value?: TransactionValue | null };

/** One transaction as its client observed it. Plain data. */
export interface Transaction<Operation = ListAppendOperation | RegisterOperation> {
  /** The client. The sequence of a client's transactions is its session. */
  readonly process: number;
  /** In the order in which the transaction executed them. */
  readonly operations: readonly Operation[];
  /** The time or event number of the invocation. All transactions must use the same scale. */
  readonly invokedAt: number;
  /** The time of the response, if any. A response and an invocation at the same time count as concurrent. */
  readonly returnedAt?: number;
  /** `ok`: committed. `fail`: aborted. `info`: indeterminate; it may take effect at any later time, or never. */
  readonly status: "ok" | "fail" | "info";
}

/** A transaction on append-only lists. */
export type ListAppendTransaction = Transaction<ListAppendOperation>;

/** A transaction on registers. */
export type RegisterTransaction = Transaction<RegisterOperation>;
