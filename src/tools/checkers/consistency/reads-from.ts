import { describe } from "../../../model/plain/plain.ts";
import { endpointOrder } from "../endpoint-order.ts";
import { type History, HistoryError, type Operation } from "../history.ts";
import { Interner } from "../linearizability/transitions.ts";
import { processText } from "../process-text.ts";

/** A read or a write. Omit `key` for a single register. */
export type ReadWriteInput =
  | { readonly kind: "read" | "get"; readonly key?: string | number }
  | { readonly kind: "write" | "put"; readonly key?: string | number; readonly value: unknown };

/** A history of reads and writes in which no value is written twice to one key. */
export type ReadWriteHistory = History<ReadWriteInput, unknown>;

/** The `source` of a read that returned the initial value. */
export const initialWrite = -1;

/** A read or a write, identified by its index in invocation order. */
export interface Access {
  readonly operation: Operation<ReadWriteInput, unknown>;
  readonly isRead: boolean;
  /** The key, renumbered from 0. */
  readonly key: number;
  /** The session (process), renumbered from 0. */
  readonly session: number;
  /** The index within its session. */
  readonly position: number;
  /** For a read, the index of the write it observed, or `initialWrite`. For a write, its own index. */
  readonly source: number;
  /** Whether the operation has a response. */
  readonly isDetermined: boolean;
  /** Ranks of invocation and response among all invocations and responses. */
  readonly invoked: number;
  readonly returned: number;
}

/** The reads-from relation of a history. Reads without a known result are omitted. */
export interface ReadsFrom {
  readonly accesses: readonly Access[];
  /** The accesses of each session, in program order. */
  readonly sessions: readonly (readonly number[])[];
  /** The number of keys. */
  readonly keys: number;
  /**
   * The first read of a value that was never written, if any. Its `source` is set to `initialWrite` and is meaningless.
   */
  readonly outOfThinAir: Operation<ReadWriteInput, unknown> | undefined;
}

const isReadInput = ({ kind }: ReadWriteInput): boolean => kind === "read" || kind === "get";

/** An index from key and value to the write. */
class Writes {
  readonly #keys = new Interner<string | number | undefined>();
  readonly #values = new Interner<unknown>();
  readonly #writers = new Map<string, number>();

  constructor(initial: unknown) {
    this.#values.idOf(initial);
  }

  get keys(): number {
    return this.#keys.size;
  }

  keyOf({ key }: ReadWriteInput): number {
    return this.#keys.idOf(key);
  }

  add(operation: Operation<ReadWriteInput, unknown>, number: number): void {
    const { input } = operation;
    if (!("value" in input)) return;
    const value = this.#values.idOf(input.value);
    const place = `${this.keyOf(input)} ${value}`;
    if (value === 0 || this.#writers.has(place)) {
      const why = value === 0 ? "is the initial value" : "was written before";
      throw new HistoryError(`${describe(input.value)} ${why}: reads-from needs values that are written once`);
    }
    this.#writers.set(place, number);
  }

  /** The write that produced a value: its index, `initialWrite`, or `undefined` if there is none. */
  sourceOf(input: ReadWriteInput, value: unknown): number | undefined {
    const id = this.#values.idOf(value);
    return id === 0 ? initialWrite : this.#writers.get(`${this.keyOf(input)} ${id}`);
  }
}

/**
 * Matches each read with the write it observed. Throws `HistoryError` if a value is written twice to a key or equals
 * the initial value, because the match would be ambiguous.
 */
export const readsFrom = (history: ReadWriteHistory, initial: unknown = null): ReadsFrom => {
  const order = endpointOrder(history);
  const known = [...order.operations.keys()].filter((at) => {
    const { input, output, returnedAt } = order.operations[at]!;
    return !isReadInput(input) || (returnedAt !== undefined && output !== undefined);
  });
  const writes = new Writes(initial);
  for (const [number, at] of known.entries()) writes.add(order.operations[at]!, number);
  const dense = new Map<number, number>();
  const sessions: number[][] = [];
  let outOfThinAir: Operation<ReadWriteInput, unknown> | undefined;
  const accesses = known.map((at, number): Access => {
    const operation = order.operations[at]!;
    const { input, process } = operation;
    const session = dense.getOrInsertComputed(process, () => sessions.push([]) - 1);
    const position = sessions[session]!.push(number) - 1;
    const isRead = isReadInput(input);
    const source = isRead ? writes.sourceOf(input, operation.output) : number;
    if (source === undefined) outOfThinAir ??= operation;
    return {
      operation,
      isRead,
      key: writes.keyOf(input),
      session,
      position,
      source: source ?? initialWrite,
      isDetermined: operation.returnedAt !== undefined,
      invoked: order.invoked[at]!,
      returned: order.returned[at]!,
    };
  });
  return { accesses, sessions, keys: writes.keys, outOfThinAir };
};

export const describeAccess = ({ input, output, process }: Operation<ReadWriteInput, unknown>): string => {
  const key = input.key === undefined ? "" : `${input.key}`;
  if ("value" in input) {
    return `${input.kind}(${key === "" ? "" : `${key}, `}${describe(input.value)}) of ${processText(process)}`;
  }
  return `${input.kind}${key === "" ? "" : `(${key})`} → ${describe(output)} of ${processText(process)}`;
};
