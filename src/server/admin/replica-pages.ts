import type { ReplicaStatus } from "../../replication/index.ts";
import type { ReplicaNode } from "../replica/replica-node.ts";
import { waitingText } from "../replica/waiting-replica.ts";
import type { AdminPages } from "./admin-listener.ts";
import { metricsText, type ServiceMetrics } from "./metrics.ts";

/** A replica whose disk takes longer for a write is not ready. */
const diskMsMax = 3_000;

type ObservedReplica = Pick<ReplicaNode, "host" | "status" | "isSpaceLow" | "removedBy">;

export interface FrontEndMetrics extends Omit<ServiceMetrics, "certificateExpiresSeconds" | "spaceLow"> {
  /** Null without TLS. */
  readonly certificateExpiresAtMs: number | null;
}

const isDiskStalled = ({ host }: ObservedReplica): boolean => host.metrics().syncPendingMs > diskMsMax;

const whyNotReady = (replica: ObservedReplica): string => {
  const { host, isSpaceLow, removedBy } = replica;
  if (isDiskStalled(replica)) return isSpaceLow ? "the disk is full" : "the disk does not complete writes";
  if (host.waitsFor !== null) return waitingText(host.waitsFor);
  return removedBy === null ? "" : `replica ${removedBy} reports that this replica was removed from the cluster`;
};

/** A leader with a stalled disk steps down, but its new status waits for that disk. It must not count as a leader. */
const statusForMetrics = (replica: ObservedReplica): ReplicaStatus => {
  const status = replica.status();
  return status.role === "leader" && isDiskStalled(replica) ? { ...status, role: "follower" } : status;
};

/** The health, metrics and trace of a running replica. */
export const replicaPages = (replica: ObservedReplica, frontEndMetrics: () => FrontEndMetrics): AdminPages => ({
  ready: () => !isDiskStalled(replica) && replica.status().leader !== null,
  whyNotReady: () => whyNotReady(replica),
  warnings: () => (replica.isSpaceLow ? ["the disk is nearly full"] : []),
  metrics: () => {
    const { certificateExpiresAtMs: expiresAtMs, ...counts } = frontEndMetrics();
    const service = {
      ...counts,
      spaceLow: replica.isSpaceLow ? 1 : 0,
      ...(expiresAtMs === null ? {} : { certificateExpiresSeconds: Math.floor(expiresAtMs / 1_000) }),
    };
    return metricsText(replica.host.metrics(), service, statusForMetrics(replica));
  },
  resetMaxima: () => replica.host.resetMaxima(),
  trace: () => {
    const { header, events } = replica.host.trace();
    return [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join("");
  },
});
