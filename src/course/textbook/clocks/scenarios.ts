import type { AnyScenario, Mutant } from "../../../tools/simulator/index.ts";
import { happensBeforeScenario } from "./logical/happens-before.scenario.ts";
import { hybridScenario } from "./logical/hybrid.scenario.ts";
import { logicalClocksMutants } from "./logical/known-bugs.ts";
import { lamportScenario } from "./logical/lamport.scenario.ts";
import { moonScenario } from "./logical/moon.scenario.ts";
import { tickingScenario } from "./logical/ticking.scenario.ts";
import { vectorScenario } from "./logical/vector.scenario.ts";
import { berkeleyScenario } from "./physical/berkeley.scenario.ts";
import { commitWaitScenario } from "./physical/commit-wait.scenario.ts";
import { physicalClocksMutants } from "./physical/known-bugs.ts";
import { leapSecondScenario } from "./physical/leap-second.scenario.ts";
import { leaseScenario } from "./physical/lease.scenario.ts";
import { ntpScenario, ntpSymmetricScenario } from "./physical/ntp.scenario.ts";
import { ntpDisciplineScenario } from "./physical/ntp-discipline.scenario.ts";
import { stopwatchScenario } from "./physical/stopwatch.scenario.ts";

/** The lab's clock scenarios. */
export const clocksScenarios: readonly AnyScenario[] = [
  stopwatchScenario,
  leapSecondScenario,
  leaseScenario,
  ntpScenario,
  ntpSymmetricScenario,
  ntpDisciplineScenario,
  berkeleyScenario,
  happensBeforeScenario,
  lamportScenario,
  tickingScenario,
  vectorScenario,
  moonScenario,
  hybridScenario,
  commitWaitScenario,
];

/** Known bugs of clocks, and one harmless change. */
export const clocksMutants: readonly Mutant[] = [...logicalClocksMutants, ...physicalClocksMutants];
