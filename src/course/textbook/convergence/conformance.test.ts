import { conformance } from "../../../../test/conformance/suite.ts";
import { convergenceScenarios } from "./scenarios.ts";

conformance(convergenceScenarios);
