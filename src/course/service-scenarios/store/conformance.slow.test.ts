import { conformance } from "../../../../test/conformance/suite.ts";
import { runsOf } from "../../../../test/support/scale.ts";
import { coordinationScenarios, serviceScenarios } from "./scenarios.ts";

// Raft's own scenarios cover its rare paths.
conformance(
  serviceScenarios.filter((one) => !coordinationScenarios.includes(one)),
  { elsewhere: ["Raft"], seeds: runsOf(30, 1_000) },
);
