import type { AnyScenario, Mutant } from "../../../tools/simulator/index.ts";
import { benOrScenario } from "./ben-or/ben-or.scenario.ts";
import {
  floodingScenario,
  hierarchicalScenario,
  uniformFloodingScenario,
  uniformHierarchicalScenario,
} from "./fail-stop/fail-stop.scenario.ts";
import { failStopMutants } from "./fail-stop/known-bugs.ts";
import { logMutants } from "./log/known-bugs.ts";
import { evenMultiPaxosScenario, flexiblePaxosScenario, multiPaxosScenario } from "./log/multi-paxos.scenario.ts";
import { evenViewstampedScenario, viewstampedScenario } from "./log/viewstamped.scenario.ts";
import { flpScenario } from "./paxos/flp.scenario.ts";
import { paxosMutants } from "./paxos/known-bugs.ts";
import { ledPaxosScenario } from "./paxos/led-paxos.scenario.ts";
import { evenPaxosScenario, paxosSafetyScenario, paxosScenario } from "./paxos/paxos.scenario.ts";

/** The lab's consensus scenarios. */
export const consensusScenarios: readonly AnyScenario[] = [
  floodingScenario,
  hierarchicalScenario,
  uniformFloodingScenario,
  uniformHierarchicalScenario,
  paxosScenario,
  paxosSafetyScenario,
  evenPaxosScenario,
  ledPaxosScenario,
  multiPaxosScenario,
  evenMultiPaxosScenario,
  flexiblePaxosScenario,
  viewstampedScenario,
  evenViewstampedScenario,
  benOrScenario,
  flpScenario,
];

/** Known bugs of consensus that the scenarios must find. */
export const consensusMutants: readonly Mutant[] = [...failStopMutants, ...paxosMutants, ...logMutants];
