import { conformance } from "../../../../test/conformance/suite.ts";
import { runsOf } from "../../../../test/support/scale.ts";
import { membershipScenarios } from "./scenarios.ts";

conformance(membershipScenarios, {
  seeds: runsOf(40, 1_000),
  elsewhere: ["Paxos proposer", "Paxos acceptor", "Paxos learner"],
});
