import { conformance } from "../../../../../test/conformance/suite.ts";
import { runsOf } from "../../../../../test/support/scale.ts";
import { coordinationScenarios } from "../scenarios.ts";

// The other service scenarios cover the rare paths of these modules.
conformance(coordinationScenarios, {
  elsewhere: ["Raft", "machine host", "replica of a service", "client of a service"],
  seeds: runsOf(10, 1_000),
  lawSeeds: runsOf(1, 10),
});
