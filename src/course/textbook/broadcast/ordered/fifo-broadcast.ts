import type { Module, NodeId } from "../../../../model/index.ts";
import { perNode } from "../../../../model/index.ts";
import type { Broadcast } from "../broadcast.ts";

/** A message with its sequence number at its origin. */
export interface Sequenced<M> {
  readonly sequence: number;
  readonly message: M;
}

/** The broadcast's rules, which a known bug can change. */
export interface FifoRules {
  /** Whether a message is the next one from its origin. */
  readonly isNext: (sequence: number, next: number) => boolean;
  /** Whether a message that arrives early is buffered. */
  readonly keepsEarly: boolean;
}

/** The textbook rules. */
const fifoRules: FifoRules = { isNext: (sequence, next) => sequence === next, keepsEarly: true };

/**
 * FIFO-order broadcast: number the messages of each process and buffer those that arrive early (FRB5). It preserves the
 * other guarantees of the broadcast below it. Over a totally ordered broadcast it gives FIFO-total order, because
 * buffering depends only on the sequence that all processes share.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 3.12, "Broadcast with Sequence Number".
 */
export const fifoBroadcast = <M>({
  rules,
}: {
  readonly rules?: Partial<FifoRules>;
} = {}): Module<{
  provides: Broadcast<M>;
  uses: { reliable: Broadcast<Sequenced<M>> };
  state: { sent: number; next: number[]; pending: { origin: NodeId; sequenced: Sequenced<M> }[] };
}> => {
  const { isNext, keepsEarly } = { ...fifoRules, ...rules };
  return {
    name: "FIFO broadcast",
    source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 3.12",
    init: ({ nodes }) => ({ sent: 0, next: perNode(nodes, () => 0), pending: [] }),
    upon: {
      request: {
        broadcast(s, io, message) {
          io.reliable.broadcast({ sequence: s.sent++, message });
        },
      },
      reliable: {
        deliver(s, io, origin, sequenced) {
          s.pending.push({ origin, sequenced });
          const ready = (): number =>
            s.pending.findIndex(({ origin: of, sequenced: { sequence } }) => isNext(sequence, s.next[of]!));
          for (let at = ready(); at >= 0; at = ready()) {
            const first = s.pending.splice(at, 1)[0]!;
            s.next[first.origin] = first.sequenced.sequence + 1;
            io.up.deliver(first.origin, first.sequenced.message);
          }
          if (!keepsEarly) s.pending = [];
        },
      },
    },
  };
};
