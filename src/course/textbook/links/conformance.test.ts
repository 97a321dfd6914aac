import { conformance } from "../../../../test/conformance/suite.ts";
import { linksScenarios } from "./scenarios.ts";

conformance(linksScenarios);
