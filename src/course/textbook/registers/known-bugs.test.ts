import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { registersMutants, registersScenarios } from "./scenarios.ts";

mutantsAreFound(registersMutants, registersScenarios);
