import { conformance } from "../../../../test/conformance/suite.ts";
import { consensusScenarios } from "./scenarios.ts";

conformance(consensusScenarios);
