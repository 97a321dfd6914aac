import { logicalClocksExamples } from "../../textbook/clocks/logical/examples.ts";
import { logicalClocksBugNames } from "../../textbook/clocks/logical/known-bugs.ts";
import { physicalClocksExamples } from "../../textbook/clocks/physical/examples.ts";
import { physicalClocksBugNames } from "../../textbook/clocks/physical/known-bugs.ts";
import { clocksMutants, clocksScenarios } from "../../textbook/clocks/scenarios.ts";
import type { Topic } from "../topic.ts";

export const clocksTopic: Topic = {
  scenarios: clocksScenarios,
  mutants: clocksMutants,
  bugNames: { ...logicalClocksBugNames, ...physicalClocksBugNames },
  examples: { ...physicalClocksExamples, ...logicalClocksExamples },
};
