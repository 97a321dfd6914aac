import { conformance } from "../../../../test/conformance/suite.ts";
import { detectorsScenarios } from "./scenarios.ts";

conformance(detectorsScenarios);
