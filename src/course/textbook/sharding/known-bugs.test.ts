import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { shardingMutants, shardingScenarios } from "./scenarios.ts";

mutantsAreFound(shardingMutants, shardingScenarios);
