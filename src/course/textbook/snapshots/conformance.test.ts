import { conformance } from "../../../../test/conformance/suite.ts";
import { snapshotsScenarios } from "./scenarios.ts";

conformance(snapshotsScenarios);
