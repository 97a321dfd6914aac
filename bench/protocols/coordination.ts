import type { TraceEvent } from "quorate/model";
import { isCallOf, type MessageCount } from "./message-count.ts";

const sizes = [4, 7, 13];
const entry = { sizes, parameters: (n: number) => ({ n }), isOperation: isCallOf("acquire") };
const uncontended = (n: number) => ({ n, idle: n - 1, entries: 1 });
const election = { sizes, isOperation: (event: TraceEvent) => isCallOf("elect")(event) && event.node === 0 };
const hasKind =
  (...kinds: readonly string[]) =>
  ({ data }: TraceEvent): boolean =>
    kinds.includes((data as { readonly kind: string }).kind);

/** Snapshots, elections, mutual exclusion and SWIM. */
export const coordinationCounts: readonly MessageCount[] = [
  {
    name: "Chandy–Lamport snapshot",
    scenario: "snapshots/chandy-lamport",
    formula: "n (n − 1)",
    expected: (n) => n * (n - 1),
    sizes: [4, 7, 10],
    parameters: (n) => ({ n, transfers: 0, initiators: 1 }),
    isOperation: isCallOf("snapshot"),
  },
  {
    ...election,
    name: "bully, the lowest starts",
    scenario: "election/bully",
    formula: "n² − 1",
    expected: (n) => n * n - 1,
    parameters: (n) => ({ n, f: 0, initiators: "lowest" }),
    isCounted: hasKind("election", "ok", "coordinator"),
  },
  {
    ...election,
    name: "Chang–Roberts, best ring",
    scenario: "election/chang-roberts",
    formula: "3 n − 1",
    expected: (n) => 3 * n - 1,
    parameters: (n) => ({ n, initiators: "all", ring: "ascending" }),
  },
  {
    ...election,
    name: "Chang–Roberts, worst ring",
    scenario: "election/chang-roberts",
    formula: "n (n + 3) / 2",
    expected: (n) => (n * (n + 3)) / 2,
    parameters: (n) => ({ n, initiators: "all", ring: "descending" }),
  },
  { ...entry, name: "central lock, one entry", scenario: "mutex/central", formula: "3", expected: () => 3 },
  {
    ...entry,
    name: "Lamport, one entry",
    scenario: "mutex/lamport",
    formula: "3 (n − 1)",
    expected: (n) => 3 * (n - 1),
  },
  {
    ...entry,
    name: "Ricart–Agrawala, one entry",
    scenario: "mutex/ricart-agrawala",
    formula: "2 (n − 1)",
    expected: (n) => 2 * (n - 1),
  },
  {
    ...entry,
    name: "Maekawa, no contention",
    scenario: "mutex/maekawa",
    formula: "3 ⌊√n⌋",
    expected: (n) => 3 * Math.floor(Math.sqrt(n)),
    sizes: [7, 13, 21],
    parameters: uncontended,
  },
  {
    ...entry,
    name: "Suzuki–Kasami, one entry",
    scenario: "mutex/suzuki-kasami",
    formula: "n",
    expected: (n) => n,
    parameters: uncontended,
  },
  {
    name: "SWIM, probe of one period",
    scenario: "membership/swim",
    formula: "2",
    expected: () => 2,
    sizes,
    // With zero delays, no probe is in flight when the run ends.
    parameters: (n) => ({ n, f: 0, delayMsMin: 0, delayMsMax: 0 }),
    isOperation: ({ kind, name }) => kind === "timer" && name === "period",
    isCounted: hasKind("ping", "ping-req", "ack"),
  },
];
