import type { ReplicaStatus } from "../../replication/index.ts";
import { showsStandstill } from "../../replication/replica/standstill.ts";
import { repairText } from "../replica/repair-text.ts";
import type { ReplicaNode } from "../replica/replica-node.ts";
import { waitingText } from "../replica/waiting-replica.ts";
import type { AdminPages } from "./admin-listener.ts";
import { metricsText, type ServiceMetrics } from "./metrics.ts";

/** A replica is not ready if a write to its disk takes longer than this. */
const diskMsMax = 3_000;

type ObservedReplica = Pick<ReplicaNode, "host" | "status" | "isSpaceLow" | "removedBy" | "damageFound" | "series">;

export interface FrontEndMetrics extends Omit<ServiceMetrics, "certificateExpiresSeconds" | "spaceLow"> {
  /** Null without TLS. */
  readonly certificateExpiresAtMs: number | null;
  /** The metrics of native requests, as text. */
  readonly requests: string;
}

const isDiskStalled = ({ host }: ObservedReplica): boolean => host.metrics().syncPendingMs > diskMsMax;

const repairLines = (replica: ObservedReplica): readonly string[] => {
  const { repair } = replica.status();
  return repair === undefined ? [] : [`this replica ${repairText(repair)}`];
};

const whyNotReady = (replica: ObservedReplica): string => {
  const { host, isSpaceLow, removedBy } = replica;
  if (isDiskStalled(replica)) return isSpaceLow ? "the disk is full" : "the disk does not complete writes";
  if (replica.status().behindForSpace === true) return "the disk has no space for what the leader sends";
  if (host.waitsFor !== null) return waitingText(host.waitsFor);
  if (removedBy !== null) return `replica ${removedBy} reports that this replica was removed from the cluster`;
  return repairLines(replica).join() || (replica.status().catchesUp === true ? "this replica is catching up" : "");
};

const isReady = (status: ReplicaStatus): boolean => status.leader !== null && !showsStandstill(status);

/**
 * The status to show in the metrics. A leader with a stalled disk steps down, but can't report its new status until the
 * disk responds, so it must not be shown as a leader.
 */
const statusForMetrics = (replica: ObservedReplica): ReplicaStatus => {
  const status = replica.status();
  return status.role === "leader" && isDiskStalled(replica) ? { ...status, role: "follower", leader: null } : status;
};

/** The health, metrics and trace of a running replica. */
export const replicaPages = (replica: ObservedReplica, frontEndMetrics: () => FrontEndMetrics): AdminPages => ({
  ready: () => !isDiskStalled(replica) && isReady(replica.status()),
  whyNotReady: () => whyNotReady(replica),
  warnings: () => [...(replica.isSpaceLow ? ["the disk is nearly full"] : []), ...repairLines(replica)],
  metrics: () => {
    const { certificateExpiresAtMs: expiresAtMs, requests, ...counts } = frontEndMetrics();
    const service = {
      ...counts,
      damageFound: replica.damageFound,
      spaceLow: replica.isSpaceLow ? 1 : 0,
      ...(expiresAtMs === null ? {} : { certificateExpiresSeconds: Math.floor(expiresAtMs / 1_000) }),
    };
    const { host, series } = replica;
    return metricsText(host.metrics(), service, statusForMetrics(replica), { series, requests });
  },
  resetMaxima: () => replica.host.resetMaxima(),
  trace: () => {
    const { header, events } = replica.host.trace();
    return [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join("");
  },
});
