import type { AnyScenario } from "../../../tools/simulator/index.ts";
import { acknowledgedLinkScenario } from "./acknowledged-link.scenario.ts";
import { authenticatedLinkScenario } from "./authenticated-link.scenario.ts";
import { durableFifoLinkScenario, fifoLinkScenario } from "./fifo-link.scenario.ts";
import { loggedLinkScenario } from "./logged-link.scenario.ts";
import { bandwidthScenario } from "./network/bandwidth.scenario.ts";
import { bridgeScenario } from "./network/bridge.scenario.ts";
import { fairLossLinkScenario, stubbornLinkScenario } from "./network/lossy-link.scenario.ts";
import { eventuallySynchronousScenario, synchronousScenario, unknownBoundScenario } from "./network/timing.scenario.ts";
import { packetsScenario } from "./packets.scenario.ts";
import { perfectLinkScenario } from "./perfect-link.scenario.ts";
import { sessionScenario } from "./session.scenario.ts";

export { linksMutants } from "./known-bugs.ts";

/** The lab's link scenarios. */
export const linksScenarios: readonly AnyScenario[] = [
  bandwidthScenario,
  packetsScenario,
  fairLossLinkScenario,
  stubbornLinkScenario,
  perfectLinkScenario,
  acknowledgedLinkScenario,
  fifoLinkScenario,
  durableFifoLinkScenario,
  loggedLinkScenario,
  authenticatedLinkScenario,
  sessionScenario,
  bridgeScenario,
  synchronousScenario,
  eventuallySynchronousScenario,
  unknownBoundScenario,
];
