import { conformance } from "../../../../../test/conformance/suite.ts";
import { runsOf } from "../../../../../test/support/scale.ts";
import { raftScenarios } from "./index.ts";

// These runs are dozens of times longer than others. For more seeds: `npx quorate run consensus/raft --runs 10000`.
conformance(raftScenarios, {
  lawSeeds: runsOf(2, 6),
  // Only the store has files: see service/repair.
  elsewhere: [
    "Raft: has damaged files",
    "Raft: hands over because its files are damaged",
    "Raft: replaces the damaged files of a follower",
  ],
});
