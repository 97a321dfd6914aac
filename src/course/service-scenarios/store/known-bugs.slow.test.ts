import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { storeMutants } from "./known-bugs.ts";
import { serviceScenarios } from "./scenarios.ts";

mutantsAreFound(storeMutants, serviceScenarios);
