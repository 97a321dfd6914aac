import { decode, encode, type Links, type Module, PlainDataError } from "../../../model/index.ts";

/** Conversion between values and bytes. `read` returns undefined for bytes that `write` never produces. */
export interface MarshallingRules {
  /** Bytes from which `read` restores the same value. Throws if the value can't be encoded. */
  write(value: unknown): Uint8Array;
  /** The decoded value, wrapped in an object so that `undefined` can signal invalid bytes. */
  read(bytes: Uint8Array): { readonly value: unknown } | undefined;
  /** Whether a reader of version `own` accepts messages of version `theirs`. */
  understands(own: number, theirs: number): boolean;
}

/** The model's plain-data codec: every plain value is restored exactly, and invalid bytes are rejected. */
export const marshallingRules: MarshallingRules = {
  write: encode,
  read: (bytes) => {
    try {
      return { value: decode(bytes) };
    } catch (thrown) {
      if (thrown instanceof PlainDataError) return undefined;
      throw thrown;
    }
  },
  understands: (own, theirs) => own === theirs,
};

/** The protocol and its version. */
export interface MarshallingOptions {
  readonly protocol: string;
  readonly version: number;
  readonly rules?: Partial<MarshallingRules>;
}

const isEnvelope = (value: unknown): value is readonly [protocol: string, version: number, message: unknown] =>
  Array.isArray(value) && value.length === 3 && typeof value[0] === "string" && typeof value[1] === "number";

/**
 * Encodes messages as bytes, in an envelope with protocol and version. Messages that can't be decoded, or have another
 * protocol or version, are dropped here (RPC1). Dropping is safer than guessing, because every caller must handle a
 * missing answer anyway.
 *
 * Source: Birrell and Nelson 1984, Implementing Remote Procedure Calls, sections 2.1 and 2.3.
 */
export const marshalling = <M>({
  protocol,
  version,
  rules: changed = {},
}: MarshallingOptions): Module<{
  provides: Links<M>;
  uses: { bytes: Links<Uint8Array> };
  state: Record<never, never>;
}> => {
  const rules: MarshallingRules = { ...marshallingRules, ...changed };
  return {
    name: "marshalling",
    source: "Birrell and Nelson 1984, 2.1",
    init: () => ({}),
    upon: {
      request: {
        send(_s, io, to, message) {
          io.bytes.send(to, rules.write([protocol, version, message]));
        },
      },
      bytes: {
        deliver(_s, io, from, bytes) {
          const envelope = rules.read(bytes)?.value;
          if (!isEnvelope(envelope)) return io.note("malformed: refused", from);
          const [theirs, theirVersion, message] = envelope;
          if (theirs !== protocol) return io.note("another protocol: refused", from, theirs);
          if (!rules.understands(version, theirVersion)) return io.note("another version: refused", from, theirVersion);
          io.up.deliver(from, message as M);
        },
      },
    },
  };
};
