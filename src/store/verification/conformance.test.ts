import { conformance } from "../../../test/conformance/suite.ts";
import { coordinationScenarios, serviceScenarios } from "./scenarios.ts";

// The rare paths of Raft are taken in its own family.
conformance(
  serviceScenarios.filter((one) => !coordinationScenarios.includes(one)),
  { elsewhere: ["Raft"] },
);
