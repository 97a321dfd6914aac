import { conformance } from "../../../../../test/conformance/suite.ts";
import { runsOf } from "../../../../../test/support/scale.ts";
import { raftScenarios } from "./index.ts";

// A run is dozens of times longer than elsewhere; `npx quorate run consensus/raft --runs 10000` goes on.
conformance(raftScenarios, { lawSeeds: runsOf(2, 6) });
