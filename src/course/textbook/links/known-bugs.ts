import type { Mutant } from "../../../tools/simulator/index.ts";

/** Known bugs of links that the scenarios must find. */
export const linksMutants: readonly Mutant[] = [
  {
    id: "links/no-deduplication",
    scenario: "links/perfect",
    change: "Duplicates are delivered.",
    rules: { isNew: () => true },
    violates: ["PL2"],
  },
  {
    id: "links/give-up",
    scenario: "links/acknowledged",
    change: "A message is dropped after three attempts.",
    rules: { givesUp: (attempts: number) => attempts >= 3 },
    violates: ["PL1"],
  },
  {
    id: "links/fifo-over-gaps",
    scenario: "links/fifo",
    change: "A message is delivered on arrival, although earlier ones are missing.",
    rules: { isNext: () => true },
    violates: ["FPL4"],
  },
  {
    id: "links/proof-not-checked",
    scenario: "links/authenticated",
    change: "The sender's authentication code is not checked.",
    rules: { isMadeBy: () => true },
    violates: ["AL3"],
  },
  {
    id: "links/session-end-ignored",
    scenario: "links/session",
    change: "After a session ends, its unacknowledged messages are not retransmitted.",
    rules: { resumes: (sessionsBefore: number) => sessionsBefore === 0 },
    violates: ["PL1", "FPL4"],
  },
];
