import type { Channel, IO, Module, NodeId, Port } from "../../../model/index.ts";
import type { FileReply, FileRequest } from "./fenced-storage.ts";
import type { LockGrant, LockRequest } from "./lock-server.ts";

interface SharedFile extends Port {
  readonly requests: { readonly append: (line: string) => void };
  readonly indications: { readonly appended: (line: string) => void };
}

interface LockClient {
  provides: SharedFile;
  uses: { lock: Channel<LockRequest, LockGrant>; storage: Channel<FileRequest, FileReply> };
  state: { line: string | null; token: number | null };
  timers: { retry: [] };
}

/**
 * Appends a line to a shared file: lock, read, write, unlock. It does not look at a clock before it writes, since a
 * pause can begin right after any such check.
 */
export const lockClient = (server: NodeId, storage: NodeId, retryMs: number): Module<LockClient> => {
  const acquire = (s: LockClient["state"], io: IO<LockClient>): void => {
    s.token = null;
    io.lock.send(server, { kind: "acquire" });
    io.timers.retry.set(retryMs);
  };
  return {
    name: "lock client",
    source: "Kleppmann 2017, chapter 8",
    init: () => ({ line: null, token: null }),
    upon: {
      request: {
        append(s, io, line) {
          s.line = line;
          acquire(s, io);
        },
      },
      lock: {
        deliver(s, io, _from, { token }) {
          if (s.line === null) return io.lock.send(server, { kind: "release", token });
          s.token = token;
          io.storage.send(storage, { kind: "read", token });
          io.timers.retry.set(retryMs);
        },
      },
      storage: {
        deliver(s, io, _from, reply) {
          const { line, token } = s;
          if (line === null || reply.token !== token) return;
          if (reply.kind === "refused") return acquire(s, io);
          if (reply.kind === "content") {
            // An attempt that timed out may have written the line already.
            const file = reply.file.includes(line) ? reply.file : [...reply.file, line];
            return io.storage.send(storage, { kind: "write", token, file });
          }
          s.line = null;
          io.timers.retry.cancel();
          io.lock.send(server, { kind: "release", token });
          io.up.appended(line);
        },
      },
      timer: { retry: acquire },
    },
  };
};
