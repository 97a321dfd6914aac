import { conformance } from "../../../../test/conformance/suite.ts";
import { generalsScenarios } from "./scenarios.ts";

conformance(generalsScenarios);
