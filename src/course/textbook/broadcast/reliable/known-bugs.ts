import type { Mutant } from "../../../../tools/simulator/index.ts";
import type { BugNames } from "../../bug-names.setup.ts";
import type { EagerReliableRules } from "./eager-reliable-broadcast.ts";
import type { LazyReliableRules } from "./lazy-reliable-broadcast.ts";
import type { MajorityAckUniformRules } from "./majority-ack-uniform-broadcast.ts";

export const reliableBroadcastMutants: readonly Mutant[] = [
  {
    id: "broadcast/C7",
    scenario: "broadcast/eager-reliable",
    change: "Best-effort broadcast is used as reliable broadcast: no process relays.",
    rules: { relays: () => false } satisfies Partial<EagerReliableRules>,
    violates: ["RB4"],
  },
  {
    id: "broadcast/lazy-without-relay",
    scenario: "broadcast/lazy-reliable",
    change: "Lazy reliable broadcast does not relay the messages of a crashed process.",
    rules: { relaysForCrashed: false } satisfies Partial<LazyReliableRules>,
    violates: ["RB4"],
  },
  {
    id: "broadcast/uniform-on-first-receipt",
    scenario: "broadcast/uniform-majority-ack",
    change: "Uniform broadcast delivers a message on first receipt.",
    rules: { canDeliver: () => true } satisfies Partial<MajorityAckUniformRules>,
    violates: ["URB4"],
  },
  {
    id: "broadcast/relays-own-too",
    scenario: "broadcast/eager-reliable",
    change: "A sender also relays its own messages.",
    rules: { relays: () => true } satisfies Partial<EagerReliableRules>,
    violates: ["RB1", "RB2", "RB3", "RB4"],
    equivalent: "Each process has already seen the sequence number of the second copy and drops it.",
  },
  {
    id: "broadcast/reuses-broadcast-ids",
    scenario: "broadcast/logged-best-effort",
    change: "Ids start from 0 again after a restart: two messages share an id, and one is taken for a duplicate.",
    rules: { bug: "reuses-broadcast-ids" },
    violates: ["LID"],
  },
  {
    id: "broadcast/silent-after-restart",
    scenario: "broadcast/logged-uniform",
    change: "A restarted process does not relay the messages on its disk.",
    rules: { bug: "silent-after-restart" },
    violates: ["LURB4"],
  },
  {
    id: "broadcast/volatile-deliveries",
    scenario: "broadcast/logged-best-effort",
    change: "The set of delivered messages does not survive a restart.",
    rules: { bug: "volatile-deliveries" },
    violates: ["LBEB2"],
  },
];

export const reliableBroadcastBugNames: BugNames = {
  "broadcast/C7": "no-relay",
  "broadcast/lazy-without-relay": "no-relay",
  "broadcast/uniform-on-first-receipt": "on-first-receipt",
};
