import type { Mutant } from "../../../../tools/simulator/index.ts";
import type { BugNames } from "../../bug-names.setup.ts";
import type { HybridRules } from "./hybrid-clock.ts";
import type { LamportRules } from "./lamport-clock.ts";
import { mergeVectors, type VectorRules } from "./vector-clock.ts";

export const logicalClocksMutants: readonly Mutant[] = [
  {
    id: "broadcast/C8",
    scenario: "clocks/lamport",
    change: "On receipt a Lamport clock only counts up and ignores the timestamp of the message.",
    rules: { receive: (own) => own + 1 } satisfies Partial<LamportRules>,
    violates: ["LC1"],
  },
  {
    id: "broadcast/C8-vector",
    scenario: "clocks/vector",
    change: "On receipt a vector clock increments the sender's entry instead of its own.",
    rules: {
      receive: (own, theirs, _self, from) => {
        const merged = mergeVectors(own, theirs);
        return merged.with(from, merged[from]! + 1);
      },
    } satisfies Partial<VectorRules>,
    violates: ["VC1"],
  },
  {
    id: "clocks/receive-without-increment",
    scenario: "clocks/vector",
    change: "On receipt a vector clock takes the maximum, but does not count the receipt itself.",
    rules: { receive: mergeVectors } satisfies Partial<VectorRules>,
    violates: ["VC1"],
  },
  {
    id: "clocks/receive-without-maximum",
    scenario: "clocks/lamport",
    change: "On receipt a Lamport clock is set to the message's timestamp plus one, even if that sets it back.",
    rules: { receive: (_own, theirs) => theirs + 1 } satisfies Partial<LamportRules>,
    violates: ["LC1"],
  },
  {
    id: "clocks/own-entry-only",
    scenario: "clocks/vector",
    change: "A message carries only the sender's entry of the vector clock.",
    rules: {
      carried: (stamp, self) => stamp.map((count, node) => (node === self ? count : 0)),
    } satisfies Partial<VectorRules>,
    violates: ["VC1"],
  },
  {
    id: "clocks/hybrid-without-message-time",
    scenario: "clocks/hybrid",
    change: "On receipt a hybrid clock ignores the timestamp of the message.",
    rules: { latest: (own, _theirs, wall) => Math.max(own, wall) } satisfies Partial<HybridRules>,
    violates: ["HLC1"],
  },
  {
    id: "clocks/counts-in-twos",
    scenario: "clocks/lamport",
    change: "A Lamport clock counts in steps of two.",
    rules: {
      tick: (time) => time + 2,
      receive: (own, theirs) => Math.max(own, theirs) + 2,
    } satisfies Partial<LamportRules>,
    violates: ["LC1", "LC2"],
    equivalent:
      "All timestamps double, which changes no comparison. Lamport's clock condition asks only that they grow.",
  },
];

export const logicalClocksBugNames: BugNames = {
  "broadcast/C8": "ignores-message-stamp",
  "broadcast/C8-vector": "increments-sender-entry",
  "clocks/hybrid-without-message-time": "ignores-message-time",
};
