import type { StateSearch } from "../../../../tools/simulator/index.ts";
import { raftExploredScenario } from "./explored.ts";

const atFirst = { within: raftExploredScenario, crashes: 0 } as const;
const withOneCrash = { within: raftExploredScenario, crashes: 1, sync: "later" } as const;

/** The exhaustive searches for known bugs of Raft, cheapest first. */
export const raftStateSearches: readonly StateSearch[] = [
  {
    ...withOneCrash,
    parameters: { terms: 1, entries: 1, commands: 0, replicates: false },
    symmetry: true,
    statesMax: 50_000,
  },
  {
    ...withOneCrash,
    parameters: { terms: 2, entries: 1, commands: 0 },
    stages: ["committed-by-two"],
    arrivals: 8,
    statesMax: 150_000,
  },
  {
    ...atFirst,
    parameters: { terms: 2, entries: 2, commands: 1, reads: 1 },
    symmetry: true,
    statesMax: 100_000,
  },
  {
    ...withOneCrash,
    parameters: { terms: 2, entries: 1, commands: 0 },
    timeouts: 2,
    symmetry: true,
    statesMax: 250_000,
  },
  {
    ...atFirst,
    parameters: { terms: 4, entries: 2, commands: 0, entriesPerMessage: 1 },
    stages: ["figure-8-a", "figure-8-b", "figure-8-c"],
    arrivals: 40,
    statesMax: 500_000,
  },
  { ...atFirst, parameters: { terms: 2, entries: 2, commands: 1 }, symmetry: true, statesMax: 500_000 },
  {
    ...atFirst,
    parameters: { terms: 2, entries: 3, commands: 1, commandBytes: 3, bytesPerMessage: 2 },
    symmetry: true,
    statesMax: 2_000_000,
  },
];

/**
 * The exhaustive search for known bugs of joint consensus: the first leader removes both other servers, and a second
 * leader is elected.
 */
export const jointStateSearches: readonly StateSearch[] = [
  {
    ...atFirst,
    parameters: { terms: 2, entries: 3, commands: 0, changes: 1, removedAtOnce: 2 },
    statesMax: 500_000,
  },
];

/**
 * The exhaustive searches for known bugs of single-server changes. In the first, one leader makes two changes. In the
 * second, two leaders make one change each, and the search goes through the goals of `twoChanges`.
 */
export const oneAtATimeStateSearches: readonly StateSearch[] = [
  {
    ...atFirst,
    parameters: { terms: 2, entries: 4, commands: 0, changes: 2, joint: false },
    statesMax: 500_000,
  },
  {
    ...atFirst,
    parameters: { n: 4, terms: 3, entries: 3, commands: 0, changes: 1, joint: false },
    stages: ["change-of-s1", "change-of-s2"],
    arrivals: 40,
    statesMax: 500_000,
  },
];
