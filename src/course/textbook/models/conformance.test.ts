import { conformance } from "../../../../test/conformance/suite.ts";
import { modelsScenarios } from "./scenarios.ts";

conformance(modelsScenarios);
