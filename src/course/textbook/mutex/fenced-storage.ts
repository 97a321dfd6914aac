import type { Channel, Module, Port } from "../../../model/index.ts";

/** From a client to the storage. A write replaces the whole file. */
export type FileRequest =
  | { readonly kind: "read"; readonly token: number }
  | { readonly kind: "write"; readonly token: number; readonly file: readonly string[] };

/** From the storage to a client, with the token of the request. */
export type FileReply =
  | { readonly kind: "content"; readonly token: number; readonly file: readonly string[] }
  | { readonly kind: "written" | "refused"; readonly token: number };

interface StoredFile extends Port {
  readonly requests: Record<never, never>;
  readonly indications: { readonly stored: (file: readonly string[], token: number) => void };
}

/** The rules that known bugs change. */
export interface FencedStorageRules {
  /** A token below the highest one seen belongs to an earlier holder. */
  readonly isFencedOff: (token: number, highest: number) => boolean;
  /** A read raises the fence too. Otherwise the old holder could write between the new holder's read and write. */
  readonly raisesFence: (kind: FileRequest["kind"]) => boolean;
}

const fencedStorageRules: FencedStorageRules = {
  isFencedOff: (token, highest) => token < highest,
  raisesFence: (kind) => kind === "read" || kind === "write",
};

/**
 * Stores one file. With fencing, it refuses a lock holder once it has seen a later one.
 *
 * Source: Kleppmann 2017, Designing Data-Intensive Applications, chapter 8, "Fencing tokens".
 */
export const fencedStorage = (
  fences: boolean,
  rules: Partial<FencedStorageRules>,
): Module<{
  provides: StoredFile;
  uses: { clients: Channel<FileReply, FileRequest> };
  state: Record<never, never>;
  disk: { highest: number; file: readonly string[] };
}> => {
  const { isFencedOff, raisesFence } = { ...fencedStorageRules, ...rules };
  return {
    name: "fenced storage",
    source: "Kleppmann 2017, chapter 8",
    marks: ["old token refused"],
    disk: { highest: 0, file: [] },
    init: () => ({}),
    upon: {
      request: {},
      clients: {
        deliver(_s, io, from, request) {
          const { token } = request;
          if (fences && isFencedOff(token, io.disk.highest.value)) {
            io.mark("old token refused");
            return io.clients.send(from, { kind: "refused", token });
          }
          if (raisesFence(request.kind)) io.disk.highest.set(token);
          if (request.kind === "read")
            return io.clients.send(from, { kind: "content", token, file: io.disk.file.value });
          io.disk.file.set(request.file);
          io.up.stored(request.file, token);
          io.clients.send(from, { kind: "written", token });
        },
      },
    },
  };
};
