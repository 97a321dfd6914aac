import { conformance } from "../../../../test/conformance/suite.ts";
import { runsOf } from "../../../../test/support/scale.ts";
import { shardingScenarios } from "./scenarios.ts";

// Runs have nine replicas, so they get few seeds. The Multi-Paxos scenarios cover that module's marks.
conformance(shardingScenarios, { seeds: runsOf(20, 1_000), lawSeeds: runsOf(1, 20), elsewhere: ["Multi-Paxos"] });
