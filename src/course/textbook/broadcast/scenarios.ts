import type { AnyScenario, Mutant } from "../../../tools/simulator/index.ts";
import { eagerGossipScenario, lazyGossipScenario, rumourScenario } from "./gossip/gossip.scenario.ts";
import { gossipMutants } from "./gossip/known-bugs.ts";
import {
  garbageCollectingCausalScenario,
  noWaitingCausalScenario,
  waitingCausalScenario,
} from "./ordered/causal.scenario.ts";
import { fifoScenario } from "./ordered/fifo.scenario.ts";
import { orderedBroadcastMutants } from "./ordered/known-bugs.ts";
import {
  consensusTotalOrderScenario,
  fifoTotalOrderScenario,
  lamportTotalOrderScenario,
  sequencerScenario,
} from "./ordered/total-order.scenario.ts";
import { bestEffortScenario } from "./reliable/best-effort.scenario.ts";
import { reliableBroadcastMutants } from "./reliable/known-bugs.ts";
import { loggedBestEffortScenario, loggedUniformScenario } from "./reliable/logged.scenario.ts";
import { eagerReliableScenario, lazyReliableScenario } from "./reliable/reliable.scenario.ts";
import { allAckUniformScenario, evenUniformScenario, majorityAckUniformScenario } from "./reliable/uniform.scenario.ts";

/** The lab's broadcast scenarios. */
export const broadcastScenarios: readonly AnyScenario[] = [
  bestEffortScenario,
  eagerReliableScenario,
  lazyReliableScenario,
  allAckUniformScenario,
  majorityAckUniformScenario,
  evenUniformScenario,
  fifoScenario,
  waitingCausalScenario,
  noWaitingCausalScenario,
  garbageCollectingCausalScenario,
  sequencerScenario,
  lamportTotalOrderScenario,
  consensusTotalOrderScenario,
  fifoTotalOrderScenario,
  eagerGossipScenario,
  lazyGossipScenario,
  rumourScenario,
  loggedBestEffortScenario,
  loggedUniformScenario,
];

/** Known bugs of broadcast, and one harmless change. */
export const broadcastMutants: readonly Mutant[] = [
  ...orderedBroadcastMutants,
  ...reliableBroadcastMutants,
  ...gossipMutants,
];
