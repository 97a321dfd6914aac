import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { generalsMutants, generalsScenarios } from "./scenarios.ts";

mutantsAreFound(generalsMutants, generalsScenarios);
