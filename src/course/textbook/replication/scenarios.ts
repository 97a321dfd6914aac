import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { bankScenario } from "./bank.scenario.ts";
import { byBroadcastScenario } from "./by-broadcast.scenario.ts";
import { capScenario } from "./cap.scenario.ts";
import { chainScenario, craqScenario } from "./chain-replication.scenario.ts";
import { compareAndSetScenario, consensusCompareAndSetScenario } from "./compare-and-set.scenario.ts";
import { primaryBackupScenario } from "./primary-backup.scenario.ts";

export { replicationMutants } from "./known-bugs.ts";

/** The lab's replication scenarios. */
export const replicationScenarios: readonly AnyScenario[] = [
  bankScenario,
  compareAndSetScenario,
  consensusCompareAndSetScenario,
  byBroadcastScenario,
  primaryBackupScenario,
  chainScenario,
  craqScenario,
  capScenario,
];
