import { pbftServiceBugNames } from "../../service-scenarios/pbft/known-bugs.ts";
import { raftServiceBugNames } from "../../service-scenarios/raft/known-bugs.ts";
import { replicatedServiceBugNames } from "../../service-scenarios/replication/known-bugs.ts";
import { orderedBroadcastBugNames } from "../../textbook/broadcast/ordered/known-bugs.ts";
import { reliableBroadcastBugNames } from "../../textbook/broadcast/reliable/known-bugs.ts";
import type { BugNames } from "../../textbook/bug-names.setup.ts";
import { logicalClocksBugNames } from "../../textbook/clocks/logical/known-bugs.ts";
import { physicalClocksBugNames } from "../../textbook/clocks/physical/known-bugs.ts";
import { commitBugNames } from "../../textbook/commit/known-bugs.ts";
import { paxosBugNames } from "../../textbook/consensus/paxos/known-bugs.ts";
import { convergenceBugNames } from "../../textbook/convergence/known-bugs.ts";
import { detectorsBugNames } from "../../textbook/detectors/known-bugs.ts";
import { registersBugNames } from "../../textbook/registers/known-bugs.ts";
import { rpcBugNames } from "../../textbook/rpc/known-bugs.ts";

export const bugNames: BugNames = {
  ...rpcBugNames,
  ...detectorsBugNames,
  ...logicalClocksBugNames,
  ...physicalClocksBugNames,
  ...orderedBroadcastBugNames,
  ...reliableBroadcastBugNames,
  ...registersBugNames,
  ...paxosBugNames,
  ...raftServiceBugNames,
  ...replicatedServiceBugNames,
  ...pbftServiceBugNames,
  ...commitBugNames,
  ...convergenceBugNames,
};
