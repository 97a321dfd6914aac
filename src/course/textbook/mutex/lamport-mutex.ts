import { type Links, type Module, perNode } from "../../../model/index.ts";
import { peersOf } from "../peers.ts";
import { byTimestamp, type MutualExclusion, type SectionStatus, type TimedRequest } from "./mutual-exclusion.ts";

/** The rule that a known bug changes. */
export interface LamportMutexRules {
  /** Rule 5 (ii): every other process has sent a later message, so no earlier request is still on its way. */
  readonly isAcknowledged: (latest: readonly number[], requested: number) => boolean;
}

const lamportMutexRules: LamportMutexRules = {
  isAcknowledged: (latest, requested) => latest.every((time) => time > requested),
};

/**
 * Lamport's mutual exclusion: every process keeps a copy of the queue of requests, ordered by timestamp. It needs FIFO
 * links, and 3 (n − 1) messages per entry.
 *
 * Source: Lamport 1978, Time, Clocks, and the Ordering of Events in a Distributed System, rules 1 to 5.
 */
export const lamportMutex = ({
  rules,
}: {
  readonly rules?: Partial<LamportMutexRules>;
} = {}): Module<{
  provides: MutualExclusion;
  uses: { links: Links<{ readonly kind: "request" | "ack" | "release"; readonly time: number }> };
  state: { status: SectionStatus; clock: number; queue: TimedRequest[]; latest: number[] };
}> => {
  const { isAcknowledged } = { ...lamportMutexRules, ...rules };
  return {
    name: "Lamport's mutual exclusion",
    source: "Lamport 1978",
    init: ({ nodes }) => ({ status: "idle", clock: 0, queue: [], latest: perNode(nodes, () => 0) }),
    upon: {
      request: {
        acquire(s, io) {
          const time = ++s.clock;
          s.status = "waiting";
          s.queue.push({ time, node: io.self });
          for (const peer of peersOf(io)) io.links.send(peer, { kind: "request", time });
        },
        release(s, io) {
          const time = ++s.clock;
          s.status = "idle";
          s.queue = s.queue.filter(({ node }) => node !== io.self);
          for (const peer of peersOf(io)) io.links.send(peer, { kind: "release", time });
        },
      },
      links: {
        deliver(s, io, from, { kind, time }) {
          s.clock = Math.max(s.clock, time) + 1;
          s.latest[from] = time;
          if (kind === "request") {
            s.queue = [...s.queue, { time, node: from }].sort(byTimestamp);
            io.links.send(from, { kind: "ack", time: s.clock });
          } else if (kind === "release") s.queue = s.queue.filter(({ node }) => node !== from);
        },
      },
    },
    whenever(s, io) {
      const [first] = s.queue;
      if (s.status !== "waiting" || first?.node !== io.self) return;
      const latest = peersOf(io).map((peer) => s.latest[peer]!);
      if (!isAcknowledged(latest, first.time)) return;
      s.status = "inside";
      io.up.enter();
    },
  };
};
