import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { broadcastMutants, broadcastScenarios } from "./scenarios.ts";

mutantsAreFound(broadcastMutants, broadcastScenarios);
