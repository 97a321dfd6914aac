import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { detectorsMutants, detectorsScenarios } from "./scenarios.ts";

mutantsAreFound(detectorsMutants, detectorsScenarios);
