import { type Bound, many, network, stack } from "../../../model/index.ts";
import type { Setup } from "../../../tools/simulator/index.ts";
import {
  type Broadcast,
  bestEffortBroadcast,
  consensusTotalOrderBroadcast,
  eagerReliableBroadcast,
  fifoBroadcast,
  lamportTotalOrderBroadcast,
  sequencerBroadcast,
} from "../broadcast/index.ts";
import { paxos } from "../consensus/index.ts";

/** Broadcasts for replicas that need no timing assumptions. The first two are totally ordered. */
export const orders: readonly ["sequencer", "Lamport clocks", "FIFO"] = ["sequencer", "Lamport clocks", "FIFO"];

/** One of `orders`, or a sequence of consensus instances, which needs eventual synchrony. */
export type Order = (typeof orders)[number] | "consensus";

const reliable = <M>(): Bound<Broadcast<M>> =>
  stack(eagerReliableBroadcast<M>(), { bestEffort: stack(bestEffortBroadcast(), { links: network() }) });

/** The named broadcast on reliable links. */
export const orderStack = <M>(order: Order): Bound<Broadcast<M>> => {
  if (order === "consensus")
    return stack(consensusTotalOrderBroadcast<M>(), {
      reliable: reliable(),
      consensus: many(paxos()),
    });
  if (order === "Lamport clocks")
    return stack(lamportTotalOrderBroadcast<M>(), { fifo: stack(fifoBroadcast(), { reliable: reliable() }) });
  if (order === "FIFO") return stack(fifoBroadcast<M>(), { reliable: reliable() });
  return stack(sequencerBroadcast<M>({ sequencer: 0 }), { links: network(), reliable: reliable() });
};

/**
 * Replication tolerates the same crashes as its broadcast: with a sequencer any other process may crash, with Lamport
 * clocks none, with consensus any minority.
 */
export const faultsOf = (order: Order, n: number, f: number, anybody: boolean): Pick<Setup, "f" | "faults"> => {
  if (order === "Lamport clocks" && !anybody) return { f: 0 };
  if (order === "FIFO" || order === "consensus" || anybody) return { f };
  return { f, faults: { candidates: Array.from({ length: n - 1 }, (_, at) => at + 1) } };
};
