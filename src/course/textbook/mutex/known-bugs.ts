import type { Mutant } from "../../../tools/simulator/index.ts";
import type { CentralMutexRules } from "./central-mutex.ts";
import type { FencedStorageRules } from "./fenced-storage.ts";
import type { LamportMutexRules } from "./lamport-mutex.ts";
import type { LockServerRules } from "./lock-server.ts";
import type { MaekawaRules } from "./maekawa.ts";
import type { RicartAgrawalaRules } from "./ricart-agrawala.ts";
import type { SuzukiKasamiRules } from "./suzuki-kasami.ts";
import type { TokenRingRules } from "./token-ring.ts";

/** Known bugs of locks. */
export const mutexMutants: readonly Mutant[] = [
  {
    id: "mutex/remembers-one-waiter",
    scenario: "mutex/central",
    change: "The coordinator remembers only the latest waiting client.",
    rules: { enqueued: (_queue, client) => [client] } satisfies Partial<CentralMutexRules>,
    violates: ["ME2"],
  },
  {
    id: "mutex/one-acknowledgement",
    scenario: "mutex/lamport",
    change: "A process enters after the first acknowledgement.",
    rules: {
      isAcknowledged: (latest, requested) => latest.some((time) => time > requested),
    } satisfies Partial<LamportMutexRules>,
    violates: ["ME1"],
  },
  {
    id: "mutex/both-reply-in-a-tie",
    scenario: "mutex/ricart-agrawala",
    change: "Timestamps are compared without ids: in a tie both processes reply, and both enter.",
    rules: { hasPriority: (own, other) => own.time < other.time } satisfies Partial<RicartAgrawalaRules>,
    violates: ["ME1"],
  },
  {
    id: "mutex/both-defer-in-a-tie",
    scenario: "mutex/ricart-agrawala",
    change: "Timestamps are compared without ids: in a tie both processes defer, and deadlock.",
    rules: { hasPriority: (own, other) => own.time <= other.time } satisfies Partial<RicartAgrawalaRules>,
    violates: ["ME2"],
  },
  {
    id: "mutex/priority-by-id",
    scenario: "mutex/ricart-agrawala",
    change: "The lower id has priority, even over an earlier request.",
    rules: { hasPriority: (own, other) => own.node < other.node } satisfies Partial<RicartAgrawalaRules>,
    violates: ["ME3"],
  },
  {
    id: "mutex/counts-returned-vote",
    scenario: "mutex/maekawa",
    change: "A process still counts a vote that it has returned.",
    rules: { votesAfterRelinquish: (votes) => votes } satisfies Partial<MaekawaRules>,
    violates: ["ME1"],
  },
  {
    id: "mutex/overtaken-without-notice",
    scenario: "mutex/maekawa",
    change: "A voter does not notify a request that loses the first place in its queue.",
    rules: { failsOvertaken: () => false } satisfies Partial<MaekawaRules>,
    parameters: { n: 4 },
    violates: ["ME2"],
  },
  {
    id: "mutex/passes-token-while-inside",
    scenario: "mutex/token-ring",
    change: "A timer passes the token on, although the process has entered meanwhile.",
    rules: { passesToken: () => true } satisfies Partial<TokenRingRules>,
    violates: ["ME1"],
  },
  {
    id: "mutex/old-request-overwrites",
    scenario: "mutex/suzuki-kasami",
    change: "A delayed request overwrites the number of a newer one.",
    rules: { latestRequest: (_known, received) => received } satisfies Partial<SuzukiKasamiRules>,
    violates: ["ME2"],
  },
  {
    id: "mutex/fences-only-writes",
    scenario: "mutex/fencing",
    change: "The storage remembers only the tokens of writes.",
    rules: { raisesFence: (kind) => kind === "write" } satisfies Partial<FencedStorageRules>,
    violates: ["FT1"],
  },
  {
    id: "mutex/accepts-previous-token",
    scenario: "mutex/fencing",
    change: "The storage also accepts the token of the previous holder.",
    rules: { isFencedOff: (token, highest) => token < highest - 1 } satisfies Partial<FencedStorageRules>,
    violates: ["FT3"],
  },
  {
    id: "mutex/refuses-current-token",
    scenario: "mutex/fencing",
    change: "The storage accepts each token only once, so a holder that has read cannot write.",
    rules: { isFencedOff: (token, highest) => token <= highest } satisfies Partial<FencedStorageRules>,
    violates: ["FT4"],
  },
  {
    id: "mutex/volatile-token",
    scenario: "mutex/fencing",
    change: "After a restart the lock server counts tokens from the beginning.",
    rules: { tokenAfterRestart: () => 0 } satisfies Partial<LockServerRules>,
    violates: ["FT2"],
  },
];
