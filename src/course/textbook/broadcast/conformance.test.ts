import { conformance } from "../../../../test/conformance/suite.ts";
import { broadcastScenarios } from "./scenarios.ts";

conformance(broadcastScenarios);
