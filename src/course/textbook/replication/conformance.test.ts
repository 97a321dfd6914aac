import { conformance } from "../../../../test/conformance/suite.ts";
import { runsOf } from "../../../../test/support/scale.ts";
import { replicationScenarios } from "./scenarios.ts";

conformance(replicationScenarios, { seeds: runsOf(50, 1_000) });
