import type { IO, Links, Module, NodeId } from "../../../../model/index.ts";
import { perNode } from "../../../../model/index.ts";
import type { Broadcast } from "../broadcast.ts";
import type { Sequenced } from "../ordered/fifo-broadcast.ts";
import type { Relayed } from "../reliable/eager-reliable-broadcast.ts";
import { pickTargets } from "./pick-targets.ts";

/** A request for a missing message, or the message that answers it. */
export type Recovery<M> =
  | {
      readonly kind: "request";
      readonly missedBy: NodeId;
      readonly origin: NodeId;
      readonly sequence: number;
      readonly rounds: number;
    }
  | { readonly kind: "data"; readonly relayed: Relayed<M> };

interface LazyProbabilistic<M> {
  provides: Broadcast<M>;
  uses: { unreliable: Broadcast<Sequenced<M>>; fairLoss: Links<Recovery<M>> };
  state: { sent: number; next: number[]; stored: Relayed<M>[]; pending: Relayed<M>[] };
  timers: { giveUp: [origin: NodeId, sequence: number] };
}

/** Options for recovering missing messages by gossip. */
export interface LazyProbabilisticOptions {
  /** Number of processes asked at a time. */
  readonly fanOut: number;
  /** Maximum number of times a request is forwarded. */
  readonly rounds: number;
  /** About one in this many processes stores a message for the others, so storage is shared. */
  readonly oneStoresOf: number;
  /** Milliseconds after which a gap is skipped. */
  readonly patienceMs: number;
}

/**
 * Maximum number of messages requested for one gap. Of a longer gap only the last messages are requested, and the whole
 * gap is skipped when those requests time out.
 */
const gapMax = 1_000;

const isAt = (origin: NodeId, sequence: number) => (relayed: Relayed<unknown>) =>
  relayed.origin === origin && relayed.sequence === sequence;

const deliverReady = <M>(s: LazyProbabilistic<M>["state"], io: IO<LazyProbabilistic<M>>): void => {
  const ready = (): number => s.pending.findIndex(({ origin, sequence }) => sequence === s.next[origin]);
  for (let at = ready(); at >= 0; at = ready()) {
    const { origin, message } = s.pending.splice(at, 1)[0]!;
    s.next[origin]!++;
    io.up.deliver(origin, message);
  }
};

const hold = <M>(s: LazyProbabilistic<M>["state"], relayed: Relayed<M>): void => {
  const { origin, sequence } = relayed;
  if (sequence >= s.next[origin]! && !s.pending.some(isAt(origin, sequence))) s.pending.push(relayed);
};

/**
 * A broadcast that uses gossip only to recover lost messages. Messages first go out by an unreliable broadcast. A
 * process that sees a gap in an origin's sequence numbers asks a few random processes for the missing messages, and
 * skips the gap after a timeout. If the last message of an origin is lost, there is no gap, so the loss goes unnoticed.
 *
 * After a timeout, the book also skips the message that revealed the gap. Here that message is delivered, since it is
 * available.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithms 3.10 and 3.11, "Lazy Probabilistic Broadcast".
 */
export const lazyProbabilisticBroadcast = <M>({
  fanOut,
  rounds,
  oneStoresOf,
  patienceMs,
}: LazyProbabilisticOptions): Module<LazyProbabilistic<M>> => {
  const gossip = (io: IO<LazyProbabilistic<M>>, request: Recovery<M>): void => {
    for (const target of pickTargets(io.nodes, io.self, fanOut, io.random)) io.fairLoss.send(target, request);
  };
  return {
    name: "lazy probabilistic broadcast",
    source: "Cachin, Guerraoui, Rodrigues 2011, algorithms 3.10 and 3.11",
    init: ({ nodes }) => ({ sent: 0, next: perNode(nodes, () => 0), stored: [], pending: [] }),
    upon: {
      request: {
        broadcast(s, io, message) {
          io.unreliable.broadcast({ sequence: s.sent++, message });
        },
      },
      unreliable: {
        deliver(s, io, origin, { sequence, message }) {
          const relayed = { origin, sequence, message };
          if (io.random("store", oneStoresOf) === 0) s.stored.push(relayed);
          hold(s, relayed);
          for (let missing = Math.max(s.next[origin]!, sequence - gapMax); missing < sequence; missing++) {
            if (s.pending.some(isAt(origin, missing))) continue;
            gossip(io, { kind: "request", missedBy: io.self, origin, sequence: missing, rounds: rounds - 1 });
            io.timers.giveUp.set(patienceMs, origin, sequence);
          }
          deliverReady(s, io);
        },
      },
      fairLoss: {
        deliver(s, io, _from, recovery) {
          if (recovery.kind === "data") {
            hold(s, recovery.relayed);
            return deliverReady(s, io);
          }
          const { missedBy, origin, sequence, rounds: left } = recovery;
          const stored = s.stored.find(isAt(origin, sequence));
          if (stored !== undefined) io.fairLoss.send(missedBy, { kind: "data", relayed: stored });
          else if (left > 0) gossip(io, { kind: "request", missedBy, origin, sequence, rounds: left - 1 });
        },
      },
      timer: {
        giveUp(s, io, origin, sequence) {
          s.next[origin] = Math.max(s.next[origin]!, sequence);
          s.pending = s.pending.filter((held) => held.sequence >= s.next[held.origin]!);
          deliverReady(s, io);
        },
      },
    },
  };
};
