import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { commitMutants, commitScenarios } from "./scenarios.ts";

mutantsAreFound(commitMutants, commitScenarios);
