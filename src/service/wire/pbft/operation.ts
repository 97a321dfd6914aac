import { decodeWithin, encodeCompact } from "../../../model/index.ts";
import { isUint8Array } from "../../../model/plain/realm.ts";

/**
 * The content of one request: the commands and queries that the client collected while its previous request was
 * pending. The replicas agree on the encoded bytes, and decode them only when they execute the request.
 */
export interface Operation {
  readonly commands: readonly unknown[];
  readonly queries: readonly unknown[];
}

/** The answer to one command or query, or why there is none. */
export type End =
  | { readonly kind: "answer"; readonly answer: unknown }
  | { readonly kind: "machine failed" }
  /** A query that did not fit into the result. The client sends it again. */
  | { readonly kind: "deferred" };

/** The answers to an operation, in its order. */
export interface OperationResult {
  /** The sequence number of the batch that contained the request. */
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

/** Decodes an operation. Returns null if the bytes are malformed, as those of a faulty client may be. */
export const operationIn = (bytes: unknown): Operation | null => {
  // Byte arrays may be views into `bytes`, since the state machine copies the bytes that it keeps.
  const [commands, queries] = isUint8Array(bytes) ? decoded(bytes, true) : [];
  return Array.isArray(commands) && Array.isArray(queries) ? { commands, queries } : null;
};

/** The bytes of a result. */
export const bytesOfResult = ({ sequence, commands, queries }: OperationResult): Uint8Array =>
  encodeCompact([sequence, commands, queries], "result");

/** Decodes a result. The bytes can be trusted, since f + 1 replicas agree on them. */
export const resultIn = (bytes: Uint8Array): OperationResult => {
  const [sequence, commands, queries] = decoded(bytes, false) as [number, readonly End[], readonly End[]];
  return { sequence, commands, queries };
};
