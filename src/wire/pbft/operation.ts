import { decodeWithin, encodeCompact } from "../../model/index.ts";
import { isUint8Array } from "../../model/plain/realm.ts";

/**
 * What a client asks in one request: the commands and queries that came while its last request was under way. The
 * replicas agree on the bytes, and look at them when they execute the request.
 */
export interface Operation {
  readonly commands: readonly unknown[];
  readonly queries: readonly unknown[];
}

/** The answer to one command or query, or why there is none. */
export type End =
  | { readonly kind: "answer"; readonly answer: unknown }
  | { readonly kind: "machine failed" }
  /** A query that did not fit into the result. The client sends it again; clients of 0.2.0 report a failure. */
  | { readonly kind: "deferred" };

/** The answers to an operation, in its order. */
export interface OperationResult {
  /** The number of the batch with the request. */
  readonly sequence: number;
  readonly commands: readonly End[];
  readonly queries: readonly End[];
}

const decoded = (bytes: Uint8Array, share: boolean): readonly unknown[] => {
  try {
    const value = decodeWithin(bytes, 0, bytes.length, share);
    return Array.isArray(value) ? value : [];
  } catch {
    return [];
  }
};

/** The bytes of an operation. @throws PlainDataError. */
export const bytesOfOperation = ({ commands, queries }: Operation): Uint8Array =>
  encodeCompact([commands, queries], "operation");

/** The operation in these bytes; null if a faulty client made them up. */
export const operationIn = (bytes: unknown): Operation | null => {
  // The machine copies the bytes that it keeps.
  const [commands, queries] = isUint8Array(bytes) ? decoded(bytes, true) : [];
  return Array.isArray(commands) && Array.isArray(queries) ? { commands, queries } : null;
};

/** The bytes of a result. */
export const bytesOfResult = ({ sequence, commands, queries }: OperationResult): Uint8Array =>
  encodeCompact([sequence, commands, queries], "result");

/** The result in bytes that f + 1 replicas agree on. */
export const resultIn = (bytes: Uint8Array): OperationResult => {
  const [sequence, commands, queries] = decoded(bytes, false) as [number, readonly End[], readonly End[]];
  return { sequence, commands, queries };
};
