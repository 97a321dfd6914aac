import type { KeyValueCompare } from "../../store/index.ts";
import { signalOf } from "../argument-checks.ts";
import type { CallOptions } from "../client-options.ts";
import { type Branch, type BranchResults, op, type StoreOperation } from "./operations.ts";
import type { Perform } from "./store-calls.ts";

/** Builds a transaction. Each method adds to it and returns it, with the types of the results so far. */
export interface Transaction<Then extends readonly unknown[] = [], Else extends readonly unknown[] = []> {
  /** Adds conditions, made by `compare`. */
  if(...conditions: readonly KeyValueCompare[]): Transaction<Then, Else>;
  /** Adds operations, made by `op`, that run if all conditions hold. */
  andThen<More extends readonly unknown[]>(...operations: Branch<More>): Transaction<[...Then, ...More], Else>;
  /** Adds operations that run otherwise. */
  orElse<More extends readonly unknown[]>(...operations: Branch<More>): Transaction<Then, [...Else, ...More]>;
  /**
   * Runs the transaction atomically, at one revision.
   *
   * @throws CommandError, KeyValueError, CompactedError, ArgumentError; LockLostError if it was started from a lock.
   */
  commit(options?: CallOptions): Promise<BranchResults<Then, Else> & { readonly revision: number }>;
}

/** An empty transaction. */
export const newTransaction = (perform: Perform): Transaction => {
  const parts = { if: [] as KeyValueCompare[], andThen: [] as StoreOperation[], orElse: [] as StoreOperation[] };
  const adding =
    <Part>(list: Part[]) =>
    (...more: readonly Part[]): unknown => {
      list.push(...more);
      return builder;
    };
  const builder = {
    if: adding(parts.if),
    andThen: adding(parts.andThen),
    orElse: adding(parts.orElse),
    async commit(options?: CallOptions) {
      const { request, resultOf } = op.transaction(parts);
      const { response, revision } = await perform(request, signalOf("commit", options));
      return { ...resultOf(response), revision };
    },
  };
  return builder as Transaction;
};
