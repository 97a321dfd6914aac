import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { fencingScenario } from "./fencing.scenario.ts";
import {
  centralMutexScenario,
  lamportMutexScenario,
  maekawaScenario,
  ricartAgrawalaScenario,
} from "./permission.scenario.ts";
import { suzukiKasamiScenario, tokenRingScenario } from "./token.scenario.ts";

export { mutexMutants } from "./known-bugs.ts";

/** The lab's scenarios for mutual exclusion and fencing. */
export const mutexScenarios: readonly AnyScenario[] = [
  fencingScenario,
  centralMutexScenario,
  lamportMutexScenario,
  ricartAgrawalaScenario,
  maekawaScenario,
  tokenRingScenario,
  suzukiKasamiScenario,
];
