import { conformance } from "../../../../test/conformance/suite.ts";
import { runsOf } from "../../../../test/support/scale.ts";
import { transactionsScenarios } from "./scenarios.ts";

conformance(transactionsScenarios, { seeds: runsOf(50, 1_000) });
