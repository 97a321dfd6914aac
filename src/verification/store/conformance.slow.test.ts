import { conformance } from "../../../test/conformance/suite.ts";
import { coordinationScenarios, serviceScenarios } from "./scenarios.ts";

// Raft's own scenarios cover its rare paths.
conformance(
  serviceScenarios.filter((one) => !coordinationScenarios.includes(one)),
  { elsewhere: ["Raft"] },
);
