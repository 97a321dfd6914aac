import type { Module } from "../../../model/index.ts";
import type { Broadcast } from "../broadcast/broadcast.ts";
import type { SharedMemory } from "./shared-memory.ts";

/** Options of a memory by broadcast. */
export interface BroadcastMemoryOptions {
  /**
   * The kind of operation that never waits for a message. The other kind then has to wait (Lipton and Sandberg 1988).
   */
  readonly fast: "reads" | "writes";
  /** A known bug to inject. */
  readonly bug?: "store-buffer" | undefined;
}

/**
 * Every process has a copy of the memory, and applies writes in the order of delivery. It reads its copy only after its
 * own writes have come back. Over FIFO-total order broadcast the memory is sequentially consistent, over causal broadcast
 * causal, and over FIFO broadcast PRAM. It is not linearizable: a copy may lag.
 *
 * Source: Attiya and Welch 1994, Sequential Consistency versus Linearizability.
 */
export const broadcastMemory = <V>({
  fast,
  bug,
}: BroadcastMemoryOptions): Module<{
  provides: SharedMemory<V>;
  uses: { broadcast: Broadcast<{ readonly key: string; readonly value: V }> };
  /** `pending`: the keys of this process's writes that it has not delivered yet. */
  state: { copy: Map<string, V>; pending: string[]; reading: string | null };
}> => ({
  name: `memory with fast ${fast}`,
  source: "Attiya and Welch 1994",
  init: () => ({ copy: new Map(), pending: [], reading: null }),
  upon: {
    request: {
      read(s, _io, key) {
        s.reading = key;
      },
      write(s, io, key, value) {
        s.pending.push(key);
        io.broadcast.broadcast({ key, value });
        if (fast === "writes") io.up.writeReturn();
      },
    },
    broadcast: {
      deliver(s, io, writer, { key, value }) {
        s.copy.set(key, value);
        if (writer !== io.self) return;
        s.pending.shift();
        if (fast === "reads") io.up.writeReturn();
      },
    },
  },
  whenever(s, io) {
    if (s.reading === null) return;
    const mustWait = bug === "store-buffer" ? s.pending.includes(s.reading) : s.pending.length > 0;
    if (mustWait) return;
    io.up.readReturn(s.copy.get(s.reading) ?? null);
    s.reading = null;
  },
});
