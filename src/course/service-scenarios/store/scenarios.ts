import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { counterScenario } from "../replication/counter.ts";
import { forwardedScenario } from "../replication/forwarded.ts";
import { serviceLimitsScenario, sessionLimitsScenario } from "../replication/limits.ts";
import { requestsScenario } from "../replication/requests/requests.scenario.ts";
import { repairScenario, storeScenario } from "./all-commands/store.scenario.ts";
import { leaseScenario } from "./coordination/lease.ts";
import { lockScenario } from "./coordination/lock.ts";
import { restoreScenario } from "./coordination/restore.ts";
import { watchScenario } from "./coordination/watch.ts";
import { watchOptionsScenario } from "./coordination/watch-options.ts";
import { fullDisksScenario } from "./full-disks.scenario.ts";
import { keyValueScenario } from "./key-value.scenario.ts";

/** The scenarios on watches, leases and locks. */
export const coordinationScenarios: readonly AnyScenario[] = [
  watchScenario,
  watchOptionsScenario,
  leaseScenario,
  lockScenario,
  restoreScenario,
  storeScenario,
  repairScenario,
];

/** The lab's scenarios on replicated services. */
export const serviceScenarios: readonly AnyScenario[] = [
  keyValueScenario,
  counterScenario,
  forwardedScenario,
  serviceLimitsScenario,
  sessionLimitsScenario,
  requestsScenario,
  ...coordinationScenarios,
  fullDisksScenario,
];
