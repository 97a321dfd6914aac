import { type Bound, network, stack } from "../../../model/index.ts";
import { bestEffortBroadcast } from "../broadcast/reliable/best-effort-broadcast.ts";
import { type Answered, type Asked, type QuorumCall, quorumCall } from "./quorum-call.ts";
import { majorityQuorums, type Quorums } from "./quorums.ts";
import type { Versioned } from "./timestamp.ts";

/** The two phases of a quorum register: read the latest value, and store a value. */
export type RegisterCalls<V> = {
  consult: QuorumCall<"consult", Versioned<V>>;
  impose: QuorumCall<Versioned<V>, "ack">;
};

/** Options for the calls of a register. */
export interface RegisterCallsOptions {
  readonly quorums?: Quorums;
  /** Milliseconds after which a call is repeated; see `quorumCall`. */
  readonly repeatMs?: number;
}

/** A quorum call directly on the network. */
export const callToAll = <Question, Answer>(
  isQuorum: Quorums["isRead"],
  repeatMs?: number,
): Bound<QuorumCall<Question, Answer>> =>
  stack(quorumCall<Question, Answer>({ isQuorum, repeatMs }), {
    broadcast: stack(bestEffortBroadcast<Asked<Question>>(), { links: network() }),
    links: network<Answered<Answer>>(),
  });

/** Both calls, directly on the network: consult asks a read quorum, impose a write quorum. */
export const registerCalls = <V>({
  quorums = majorityQuorums,
  repeatMs,
}: RegisterCallsOptions = {}): {
  readonly [K in keyof RegisterCalls<V>]: Bound<RegisterCalls<V>[K]>;
} => ({ consult: callToAll(quorums.isRead, repeatMs), impose: callToAll(quorums.isWrite, repeatMs) });
