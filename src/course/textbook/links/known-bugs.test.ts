import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { linksMutants, linksScenarios } from "./scenarios.ts";

mutantsAreFound(linksMutants, linksScenarios);
