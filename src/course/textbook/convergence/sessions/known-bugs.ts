import type { Mutant } from "../../../../tools/simulator/index.ts";

export const sessionMutants: readonly Mutant[] = [
  {
    id: "session/remembers-last-write",
    scenario: "convergence/read-your-writes",
    change: "The client remembers only its latest write, although earlier ones went to other servers.",
    rules: { bug: "remembers-last-write" },
    violates: ["RYW"],
  },
  {
    id: "session/compares-write-counts",
    scenario: "convergence/monotonic-reads",
    change: "A server checks that it has as many writes as the client has seen, not that it has the same ones.",
    rules: { bug: "compares-write-counts" },
    violates: ["MR"],
  },
  {
    id: "session/clock-ignores-peers",
    scenario: "convergence/monotonic-writes",
    change: "A server's timestamps count only its own writes: a later write loses to the one that it waited for.",
    rules: { bug: "clock-ignores-peers" },
    violates: ["MW"],
  },
  {
    id: "session/remembers-last-read",
    scenario: "convergence/writes-follow-reads",
    change: "The client remembers only its latest read, which a lagging server may have answered.",
    rules: { bug: "remembers-last-read" },
    violates: ["WFR"],
  },
];
