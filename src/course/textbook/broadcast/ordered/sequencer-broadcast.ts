import type { Links, Module, NodeId } from "../../../../model/index.ts";
import type { Broadcast } from "../broadcast.ts";

/** A message with its origin, sent to the sequencer. */
export interface Submitted<M> {
  readonly message: M;
}

/** A message with its position in the total order. */
export interface Ordered<M> {
  readonly place: number;
  readonly origin: NodeId;
  readonly message: M;
}

/** The broadcast's rule, which a known bug can change. */
export interface SequencerRules {
  /** Whether the message at a position may be delivered, where `next` is the first undelivered position. */
  readonly isNext: (place: number, next: number) => boolean;
}

/** The textbook rule: deliver without gaps. */
const sequencerRules: SequencerRules = { isNext: (place, next) => place === next };

/** Options of the sequencer broadcast. */
export interface SequencerOptions {
  /** The process that numbers all messages. */
  readonly sequencer: NodeId;
  readonly rules?: Partial<SequencerRules>;
}

/**
 * Total-order broadcast by a fixed sequencer: one process numbers all messages, and every process delivers by number.
 * The order is gap-free and uniform whichever processes crash; agreement is that of the broadcast below. If the
 * sequencer crashes, deliveries stop (TOB1), because there is no election.
 *
 * Source: Kaashoek, Tanenbaum, Hummel, Bal 1989; Défago, Schiper, Urbán 2004, section 4.1, "fixed sequencer".
 */
export const sequencerBroadcast = <M>({
  sequencer,
  rules,
}: SequencerOptions): Module<{
  provides: Broadcast<M>;
  uses: { links: Links<Submitted<M>>; reliable: Broadcast<Ordered<M>> };
  state: { numbered: number; next: number; pending: Ordered<M>[] };
}> => {
  const { isNext } = { ...sequencerRules, ...rules };
  return {
    name: "total-order broadcast by a fixed sequencer",
    source: "Kaashoek, Tanenbaum, Hummel, Bal 1989",
    init: () => ({ numbered: 0, next: 0, pending: [] }),
    upon: {
      request: {
        broadcast(_s, io, message) {
          io.links.send(sequencer, { message });
        },
      },
      links: {
        deliver(s, io, origin, { message }) {
          io.reliable.broadcast({ place: s.numbered++, origin, message });
        },
      },
      reliable: {
        deliver(s, io, _sequencer, ordered) {
          s.pending.push(ordered);
          const ready = (): number => s.pending.findIndex(({ place }) => isNext(place, s.next));
          for (let at = ready(); at >= 0; at = ready()) {
            const { place, origin, message } = s.pending.splice(at, 1)[0]!;
            s.next = place + 1;
            io.up.deliver(origin, message);
          }
        },
      },
    },
  };
};
