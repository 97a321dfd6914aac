import type { Mutant } from "../../../../tools/simulator/index.ts";

export const gossipMutants: readonly Mutant[] = [
  {
    id: "broadcast/forgets-own-gossip",
    scenario: "broadcast/gossip-eager",
    change: "The origin does not remember its own message, and delivers it again when the gossip comes back.",
    rules: { bug: "forgets-own-gossip" },
    violates: ["PB2"],
  },
];
