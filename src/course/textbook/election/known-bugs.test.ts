import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { electionMutants, electionScenarios } from "./scenarios.ts";

mutantsAreFound(electionMutants, electionScenarios);
