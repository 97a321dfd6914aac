import type { Mutant } from "../../../tools/simulator/index.ts";
import type { BullyRules } from "./bully.ts";
import type { ChangRobertsRules } from "./chang-roberts.ts";

/** Known bugs of elections. */
export const electionMutants: readonly Mutant[] = [
  {
    id: "election/asks-only-next",
    scenario: "election/bully",
    change: "A candidate asks only the next higher process.",
    rules: { challenges: (node, self) => node === self + 1 } satisfies Partial<BullyRules>,
    violates: ["EL1", "EL2"],
  },
  {
    id: "election/waits-for-crashed-winner",
    scenario: "election/bully",
    change: "After an ok, a process waits for the announcement indefinitely.",
    rules: { repeatsElection: () => false } satisfies Partial<BullyRules>,
    violates: ["EL3"],
  },
  {
    id: "election/forwards-lower-ids",
    scenario: "election/chang-roberts",
    change: "A process forwards every id, so every initiator wins.",
    rules: { forwardsCandidate: () => true } satisfies Partial<ChangRobertsRules>,
    violates: ["EL2"],
  },
  {
    id: "election/participant-discards-all",
    scenario: "election/chang-roberts",
    change: "A process that participates already discards higher ids too.",
    rules: {
      forwardsCandidate: (candidate, self, participates) => candidate > self && !participates,
    } satisfies Partial<ChangRobertsRules>,
    violates: ["EL3"],
  },
];
