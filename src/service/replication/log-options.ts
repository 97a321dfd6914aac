import type { RaftOptions } from "../consensus/raft/index.ts";
import { plainBytes } from "./plain-bytes.ts";

/**
 * The options of Raft under a replicated service. Real replicas and scenarios both start from them, so that the
 * simulator tests what a cluster runs. A scenario may only shorten the times and lower the limits.
 */
export const logOptions = (electionTimeoutMs: number): RaftOptions<unknown> => ({
  electionTimeoutMs,
  // Short enough that a leader with a stalled disk is replaced before its clients time out, by default after 10 s.
  diskPatienceMs: 3 * electionTimeoutMs,
  heartbeatMs: 100,
  commitPatienceMs: 5,
  // When a leader's connections close, the replicas start their elections this far apart, so that the first candidate
  // can win. If the next replica starts an election nevertheless, it yields.
  hastyStepMs: 10,
  // Longer than `hastyStepMs`, since a process that has just started is slow.
  startStepMs: 100,
  bytesOf: plainBytes,
  repairs: "always",
  keepsMajority: true,
});
