import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { snapshotIsolationScenario, twoPhaseLockingScenario } from "./isolation.scenario.ts";

export { transactionsMutants } from "./known-bugs.ts";

/** The lab's scenarios of transactions. */
export const transactionsScenarios: readonly AnyScenario[] = [twoPhaseLockingScenario, snapshotIsolationScenario];
