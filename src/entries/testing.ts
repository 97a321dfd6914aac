/*
 * The entry `quorate/testing`: a cluster inside a test, and the simulator as an assertion.
 */

export { upgradeScenario } from "../course/service-scenarios/replication/upgrade/upgrade.scenario.ts";
export { type AssertHoldsOptions, assertHolds, VerdictError } from "./testing/assert-holds.ts";
export { testCluster } from "./testing/start-cluster.ts";
export type { TestCluster, TestClusterOptions, TestedService } from "./testing/test-cluster.ts";
