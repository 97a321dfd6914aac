import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { membershipMutants, membershipScenarios } from "./scenarios.ts";

mutantsAreFound(membershipMutants, membershipScenarios);
