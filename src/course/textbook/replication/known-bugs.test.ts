import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { replicationMutants, replicationScenarios } from "./scenarios.ts";

mutantsAreFound(replicationMutants, replicationScenarios);
