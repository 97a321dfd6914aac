import type { AnyScenario } from "../../../../tools/simulator/index.ts";
import { evenFigure2Scenario, figure2Scenario } from "../../../textbook/consensus/raft/figure-2.scenario.ts";
import { raftDamageScenario } from "./damage.ts";
import { raftDatagramsScenario } from "./datagrams.ts";
import { raftDiskSpaceScenario } from "./disk-space.ts";
import { raftExploredScenario } from "./explored.ts";
import { raftLeaseScenario } from "./lease.ts";
import { raftLeaseTransferScenario } from "./lease-transfer.ts";
import { raftLimitsScenario } from "./limits.ts";
import { raftMembersScenario } from "./members.ts";
import { raftOneAtATimeScenario } from "./one-at-a-time.ts";
import { raftScenario } from "./register.ts";
import { raftSafetyScenario } from "./safety.ts";
import { raftStaleReadScenario } from "./stale-read.ts";
import { raftSwarmScenario } from "./swarm.ts";

/** The lab's scenarios for Raft. */
export const raftScenarios: readonly AnyScenario[] = [
  figure2Scenario,
  evenFigure2Scenario,
  raftScenario,
  raftStaleReadScenario,
  raftMembersScenario,
  raftSafetyScenario,
  raftLeaseScenario,
  raftLeaseTransferScenario,
  raftLimitsScenario,
  raftDatagramsScenario,
  raftDiskSpaceScenario,
  raftDamageScenario,
  raftSwarmScenario,
  raftOneAtATimeScenario,
  raftExploredScenario,
];
