import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { mutexMutants, mutexScenarios } from "./scenarios.ts";

mutantsAreFound(mutexMutants, mutexScenarios);
