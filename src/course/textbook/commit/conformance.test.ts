import { conformance } from "../../../../test/conformance/suite.ts";
import { commitScenarios } from "./scenarios.ts";

conformance(commitScenarios);
