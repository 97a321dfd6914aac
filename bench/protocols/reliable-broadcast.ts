import { isCallOf, type MessageCount } from "./message-count.ts";

const broadcast = {
  sizes: [4, 7, 10],
  parameters: (n: number) => ({ n, f: 0 }),
  isOperation: isCallOf("broadcast"),
  // The book includes the messages that a process sends to itself.
  isCounted: () => true,
};

/** Cachin, Guerraoui, Rodrigues 2011, chapter 3. */
export const reliableBroadcastCounts: readonly MessageCount[] = [
  { ...broadcast, name: "best-effort broadcast", scenario: "broadcast/best-effort", formula: "n", expected: (n) => n },
  {
    ...broadcast,
    name: "eager reliable broadcast",
    scenario: "broadcast/eager-reliable",
    formula: "n²",
    expected: (n) => n * n,
  },
];
