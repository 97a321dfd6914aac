import type { Mutant } from "../../../tools/simulator/index.ts";
import type { BugNames } from "../bug-names.setup.ts";
import type { RetryRules } from "./at-least-once-client.ts";
import type { AtMostOnceServerRules } from "./at-most-once-server.ts";
import type { ExactlyOnceRules } from "./exactly-once-server.ts";

/** Known bugs of remote calls. */
export const rpcMutants: readonly Mutant[] = [
  {
    id: "rpc/F2",
    scenario: "rpc/idempotent-retry",
    change: "A call that is not idempotent is retried automatically.",
    rules: { mayRetry: () => true } satisfies Partial<RetryRules>,
    violates: ["RPC2"],
  },
  {
    id: "rpc/volatile-deduplication",
    scenario: "rpc/exactly-once",
    change: "The table of executed requests is not stored: after a restart a request is executed twice.",
    rules: { restoresAnswers: () => false } satisfies Partial<ExactlyOnceRules>,
    violates: ["RPC2"],
  },
  {
    id: "rpc/reply-before-fsync",
    scenario: "rpc/exactly-once",
    change: "The reply is sent before the effect is durable: a crash loses an acknowledged write.",
    rules: { reply: (early, send) => early(send) } satisfies Partial<ExactlyOnceRules>,
    violates: ["RPC7", "RPC6"],
  },
  {
    id: "rpc/collection-undoes-deduplication",
    scenario: "rpc/exactly-once",
    change:
      "The server discards answers that the client has received, and then no longer knows that it executed those requests.",
    rules: { isOver: () => false } satisfies Partial<ExactlyOnceRules>,
    violates: ["RPC2"],
  },
  {
    id: "rpc/restart-unnoticed",
    scenario: "rpc/at-most-once",
    change: "A restarted server executes requests that were sent to it before the crash.",
    rules: { isMeant: () => true } satisfies Partial<AtMostOnceServerRules>,
    violates: ["RPC2"],
  },
  {
    id: "rpc/client-restart-unnoticed",
    scenario: "rpc/exactly-once",
    change:
      "A restarted client numbers its calls from 1 again, and the server mistakes them for calls that it has answered.",
    rules: { isRestarted: () => false } satisfies Partial<ExactlyOnceRules>,
    violates: ["RPC7"],
  },
];

export const rpcBugNames: BugNames = {
  "rpc/F2": "retries-anything",
};
