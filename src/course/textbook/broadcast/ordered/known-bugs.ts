import type { Mutant } from "../../../../tools/simulator/index.ts";
import type { BugNames } from "../../bug-names.setup.ts";
import type { FifoRules } from "./fifo-broadcast.ts";
import type { LamportTotalOrderRules } from "./lamport-total-order-broadcast.ts";
import type { SequencerRules } from "./sequencer-broadcast.ts";
import type { WaitingCausalRules } from "./waiting-causal-broadcast.ts";

export const orderedBroadcastMutants: readonly Mutant[] = [
  {
    id: "broadcast/C1",
    scenario: "broadcast/fifo",
    change: "FIFO broadcast delivers a message although an earlier one is missing.",
    rules: { isNext: (sequence, next) => sequence >= next } satisfies Partial<FifoRules>,
    violates: ["FRB5"],
  },
  {
    id: "broadcast/fifo-drops-early",
    scenario: "broadcast/fifo",
    change: "FIFO broadcast drops messages that arrive early instead of holding them back.",
    rules: { keepsEarly: false } satisfies Partial<FifoRules>,
    violates: ["FRB1", "FRB4"],
  },
  {
    id: "broadcast/C4",
    scenario: "broadcast/total-order-sequencer",
    change: "A message is delivered while one with a smaller sequence number is missing (JGRP-1785).",
    rules: { isNext: () => true } satisfies Partial<SequencerRules>,
    violates: ["TOB5"],
  },
  {
    id: "broadcast/causal-without-wait",
    scenario: "broadcast/causal-waiting",
    change: "Causal broadcast does not wait for the causal past of a message.",
    rules: { mayDeliver: () => true } satisfies Partial<WaitingCausalRules>,
    violates: ["CRB5"],
  },
  {
    id: "broadcast/stamped-after-increment",
    scenario: "broadcast/causal-waiting",
    change: "The vector clock is attached after the increment, so a message waits for itself.",
    rules: { ownInPast: (sentBefore) => sentBefore + 1 } satisfies Partial<WaitingCausalRules>,
    violates: ["CRB1"],
  },
  {
    id: "broadcast/lamport-without-hearing",
    scenario: "broadcast/total-order-lamport",
    change: "Total order by Lamport clocks delivers before every process was heard from.",
    rules: { nothingSmallerToCome: () => true } satisfies Partial<LamportTotalOrderRules>,
    violates: ["TOB5"],
  },
];

export const orderedBroadcastBugNames: BugNames = {
  "broadcast/C1": "delivers-over-gaps",
  "broadcast/fifo-drops-early": "drops-early-messages",
  "broadcast/C4": "delivers-over-gaps",
  "broadcast/causal-without-wait": "no-wait",
  "broadcast/lamport-without-hearing": "without-hearing-all",
};
