import type { Mutant } from "../../../tools/simulator/index.ts";

/** Known bugs of Byzantine consistent broadcast. */
export const consistentBroadcastMutants: readonly Mutant[] = [
  {
    id: "byzantine/majority-of-echoes",
    scenario: "byzantine/consistent-broadcast",
    change: "Three processes deliver after a majority of echoes: the sender equivocates and splits the other two.",
    parameters: { n: 3 },
    rules: { bug: "majority-of-echoes" },
    violates: ["BCB4"],
  },
  {
    id: "byzantine/echoes-any-sender",
    scenario: "byzantine/consistent-broadcast",
    change: "A process echoes the first message without checking who sent it.",
    rules: { bug: "echoes-any-sender" },
    violates: ["BCB3", "BCB1"],
  },
];
