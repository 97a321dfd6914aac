import { conformance } from "../../../../test/conformance/suite.ts";
import { registersScenarios } from "./scenarios.ts";

conformance(registersScenarios);
