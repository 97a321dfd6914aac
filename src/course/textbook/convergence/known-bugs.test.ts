import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { convergenceMutants, convergenceScenarios } from "./scenarios.ts";

mutantsAreFound(convergenceMutants, convergenceScenarios);
