import type { Mutant } from "../../../tools/simulator/index.ts";
import type { CausalHistoryRules } from "./causal-history.ts";
import type { ChandyLamportRules } from "./chandy-lamport.ts";

/** Known bugs of cuts and snapshots. */
export const snapshotsMutants: readonly Mutant[] = [
  {
    id: "snapshots/not-transitive",
    scenario: "snapshots/causal-history",
    change: "A message carries only the events of its sender, so chains through a third process are missed.",
    rules: {
      historySent: (history, sender) => history.filter((event) => event.startsWith(sender)),
    } satisfies Partial<CausalHistoryRules>,
    violates: ["HB2"],
  },
  {
    id: "snapshots/ignores-channels",
    scenario: "snapshots/chandy-lamport",
    change: "The snapshot has the balances, but not the money in transit.",
    rules: { crossesCut: () => false } satisfies Partial<ChandyLamportRules>,
    violates: ["CL1"],
  },
  {
    id: "snapshots/records-past-marker",
    scenario: "snapshots/chandy-lamport",
    change: "A process records all its channels until the last marker has arrived.",
    rules: { crossesCut: (recording) => recording.length > 0 } satisfies Partial<ChandyLamportRules>,
    violates: ["CL3"],
  },
  {
    id: "snapshots/no-marker-back",
    scenario: "snapshots/chandy-lamport",
    change: "A process sends no marker to the process from which it received the first one.",
    rules: { getsMarker: (peer, first) => peer !== first } satisfies Partial<ChandyLamportRules>,
    violates: ["CL4"],
  },
];
