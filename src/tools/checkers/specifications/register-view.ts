/**
 * An operation viewed as a register access: the value it observes and the value it writes. `update` is a successful
 * compare-and-set and `differs` a failed one. `nothing` neither observes nor writes.
 */
export type RegisterAccess =
  | { readonly kind: "read"; readonly value: unknown }
  | { readonly kind: "write"; readonly value: unknown }
  | { readonly kind: "update"; readonly expected: unknown; readonly value: unknown }
  | { readonly kind: "append"; readonly item: unknown }
  | { readonly kind: "differs"; readonly value: unknown }
  | { readonly kind: "nothing" };

/**
 * Presents an object, or each of its keys, as a register, a compare-and-set register, or an append-only string or list.
 * If every value is written at most once, a history can then be checked in O(n log n) without a search (Gibbons and
 * Korach 1997).
 */
export interface RegisterView<Input, Output> {
  /** The value before the first write. */
  readonly initial: unknown;
  /** The register that an operation accesses. The fast check applies only to histories of a single register. */
  keyOf?(input: Input): string | number;
  /** Returns `undefined` if the operation is not a register access. `output` is `undefined` if it was not observed. */
  access(input: Input, output: Output | undefined): RegisterAccess | undefined;
}
