import { conformance } from "../../../../test/conformance/suite.ts";
import { electionScenarios } from "./scenarios.ts";

conformance(electionScenarios);
