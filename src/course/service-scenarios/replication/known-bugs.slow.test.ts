import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { serviceScenarios } from "../store/scenarios.ts";
import { serviceMutants } from "./known-bugs.ts";

mutantsAreFound(serviceMutants, serviceScenarios);
