import { conformance } from "../../../../test/conformance/suite.ts";
import { byzantineScenarios } from "./scenarios.ts";

conformance(byzantineScenarios, { probable: ["byzantine/proof-of-work"] });
