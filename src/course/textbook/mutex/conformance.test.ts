import { conformance } from "../../../../test/conformance/suite.ts";
import { runsOf } from "../../../../test/support/scale.ts";
import { mutexScenarios } from "./scenarios.ts";

conformance(mutexScenarios, { seeds: runsOf(40, 1_000) });
