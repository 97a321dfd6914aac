import { conformance } from "../../../../test/conformance/suite.ts";
import { rpcScenarios } from "./scenarios.ts";

conformance(rpcScenarios);
