import { byzantineQuorumCounts } from "./byzantine-quorums.ts";
import { consensusCounts } from "./consensus.ts";
import { coordinationCounts } from "./coordination.ts";
import type { MessageCount } from "./message-count.ts";
import { reliableBroadcastCounts } from "./reliable-broadcast.ts";
import { replicationCounts } from "./replication.ts";

/** The lab protocols whose message count has a textbook formula. */
export const messageCounts: readonly MessageCount[] = [
  // In the order of the course.
  ...coordinationCounts,
  ...reliableBroadcastCounts,
  ...consensusCounts,
  ...replicationCounts,
  ...byzantineQuorumCounts,
];
