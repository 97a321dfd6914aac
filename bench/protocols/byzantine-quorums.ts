import { isCallOf, type MessageCount } from "./message-count.ts";

// The book includes the messages that a process sends to itself.
const all = { sizes: [4, 7, 10], isCounted: () => true };
const broadcast = { ...all, scenario: "byzantine/consistent-broadcast", isOperation: isCallOf("broadcast") };

/** Cachin, Guerraoui, Rodrigues 2011, algorithms 3.16, 3.17, 4.14 and 4.15. */
export const byzantineQuorumCounts: readonly MessageCount[] = [
  {
    ...broadcast,
    name: "authenticated echo broadcast",
    parameters: (n) => ({ n, f: 0 }),
    formula: "n² + n",
    expected: (n) => n * n + n,
  },
  {
    ...broadcast,
    name: "signed echo broadcast",
    parameters: (n) => ({ n, f: 0, echoes: "signed" }),
    formula: "3n",
    expected: (n) => 3 * n,
  },
  ...["masking", "signed"].map(
    (kind): MessageCount => ({
      ...all,
      name: `Byzantine register, ${kind}`,
      scenario: `registers/byzantine-${kind}`,
      parameters: (n) => ({ n, f: 0 }),
      isOperation: (event) => event.kind === "call",
      formula: "2n",
      expected: (n) => 2 * n,
    }),
  ),
];
