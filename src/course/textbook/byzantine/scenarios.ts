import type { AnyScenario, Mutant } from "../../../tools/simulator/index.ts";
import { strongConsensusScenario, weakConsensusScenario } from "./consensus/consensus.scenario.ts";
import { byzantineConsensusMutants } from "./consensus/known-bugs.ts";
import { consistentBroadcastMutants } from "./consistent-broadcast.known-bugs.ts";
import { consistentBroadcastScenario } from "./consistent-broadcast.scenario.ts";
import { doubleEchoMutants } from "./double-echo.known-bugs.ts";
import { doubleEchoScenario } from "./double-echo.scenario.ts";
import { hotStuffScenario } from "./hotstuff/hotstuff.scenario.ts";
import { hotStuffMutants } from "./hotstuff/known-bugs.ts";
import { oralMessagesScenario } from "./oral-messages.scenario.ts";
import { proofOfWorkMutants } from "./proof-of-work/known-bugs.ts";
import { proofOfWorkScenario } from "./proof-of-work/proof-of-work.scenario.ts";
import { signedEchoScenario } from "./signed-echo.scenario.ts";
import { signedMessagesMutants } from "./signed-messages.known-bugs.ts";
import { signedMessagesScenario } from "./signed-messages.scenario.ts";

/** The lab's Byzantine scenarios. */
export const byzantineScenarios: readonly AnyScenario[] = [
  doubleEchoScenario,
  consistentBroadcastScenario,
  oralMessagesScenario,
  signedMessagesScenario,
  signedEchoScenario,
  hotStuffScenario,
  weakConsensusScenario,
  strongConsensusScenario,
  proofOfWorkScenario,
];

/** Known bugs of Byzantine protocols that the scenarios must find. */
export const byzantineMutants: readonly Mutant[] = [
  ...doubleEchoMutants,
  ...signedMessagesMutants,
  ...hotStuffMutants,
  ...byzantineConsensusMutants,
  ...proofOfWorkMutants,
  ...consistentBroadcastMutants,
];
