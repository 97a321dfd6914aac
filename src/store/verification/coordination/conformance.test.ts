import { conformance } from "../../../../test/conformance/suite.ts";
import { runsOf } from "../../../../test/support/scale.ts";
import { coordinationScenarios } from "../scenarios.ts";

// The rare paths of the modules below are taken by the other scenarios of the service.
conformance(coordinationScenarios, {
  elsewhere: ["Raft", "machine host", "replica of a service", "client of a service"],
  seeds: runsOf(10, 1_000),
  lawSeeds: runsOf(1, 10),
});
