import { conformance } from "../../../../test/conformance/suite.ts";
import { clocksScenarios } from "./scenarios.ts";

conformance(clocksScenarios, { probable: ["clocks/ntp-discipline"] });
