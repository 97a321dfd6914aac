import type { NodeId } from "../../../model/index.ts";
import type { NodeHostMetrics } from "../../host/index.ts";
import type { ReplicaStatus } from "../../replication/index.ts";
import { heading, metric, sample } from "./metric-format.ts";
import type { HostSeries } from "./metrics-host.ts";

/** What the etcd listener contributes to the metrics with etcd's names. */
export interface EtcdSeries {
  /** The `grpc_server_…` metrics, as text. */
  readonly calls: string;
  readonly proposalsFailed: number;
  readonly bytesReceived: number;
  readonly bytesSent: number;
  /** The id of a member as `etcdctl` prints it. */
  readonly memberIdOf: (member: NodeId) => string;
}

/** etcd declares these as gauges, although their names end in `_total`. */
const indexMetric = (name: string, help: string, index: number): string =>
  heading(name, help, "gauge") + sample(name, "", index);

const serverMetrics = (status: ReplicaStatus, proposalsFailed: number): string =>
  metric("etcd_server_has_leader", "1 if this replica knows a leader, else 0.", status.leader === null ? 0 : 1) +
  metric("etcd_server_is_leader", "1 if this replica is the leader, else 0.", status.role === "leader" ? 1 : 0) +
  metric(
    "etcd_server_leader_changes_seen_total",
    "New leaders that this replica has seen.",
    status.leaderChanges ?? 0,
  ) +
  indexMetric("etcd_server_proposals_committed_total", "Index of the last committed entry.", status.commit) +
  indexMetric("etcd_server_proposals_applied_total", "Index of the last applied entry.", status.applied) +
  metric("etcd_server_proposals_pending", "Commands that were accepted and are not applied yet.", status.waiting) +
  metric("etcd_server_proposals_failed_total", "Writes that ended without an answer from the log.", proposalsFailed);

/** Both sizes are the same, as in the response to `Status`: the quota counts no free space. */
const sizeMetrics = ({ stateSize }: ReplicaStatus): string => {
  if (stateSize == null) return "";
  const { bytes, bytesMax } = stateSize;
  const help = "Size of the store, as its quota counts it.";
  return (
    metric("etcd_mvcc_db_total_size_in_bytes", help, bytes) +
    metric("etcd_mvcc_db_total_size_in_use_in_bytes", help, bytes) +
    (bytesMax === undefined ? "" : metric("etcd_server_quota_backend_bytes", "Quota of the store.", bytesMax))
  );
};

const trafficMetrics = (clients: EtcdSeries, peers: NodeHostMetrics): string =>
  metric("etcd_network_client_grpc_received_bytes_total", "Bytes received from etcd clients.", clients.bytesReceived) +
  metric("etcd_network_client_grpc_sent_bytes_total", "Bytes sent to etcd clients.", clients.bytesSent) +
  metric("etcd_network_peer_received_bytes_total", "Bytes received from other replicas.", peers.bytesReceived) +
  metric("etcd_network_peer_sent_bytes_total", "Bytes sent to other replicas.", peers.bytesSent);

const peerMetrics = (series: HostSeries, labelsOf: (peer: NodeId) => string): string =>
  series.roundTripMetric("etcd_network_peer_round_trip_time_seconds", labelsOf) +
  series.sendFailureMetric("etcd_network_peer_sent_failures_total", labelsOf);

/**
 * The metrics that etcd's alerts and dashboard use (`contrib/mixin` in its repository). A metric that has no meaning
 * here is left out, and docs/reference/metrics.md gives the reason.
 */
export const etcdMetrics = (
  etcd: EtcdSeries,
  host: NodeHostMetrics,
  series: HostSeries,
  status: ReplicaStatus,
): string =>
  serverMetrics(status, etcd.proposalsFailed) +
  sizeMetrics(status) +
  trafficMetrics(etcd, host) +
  series.syncMetric("etcd_disk_wal_fsync_duration_seconds") +
  peerMetrics(series, (peer) => `To="${etcd.memberIdOf(peer)}"`) +
  etcd.calls;
