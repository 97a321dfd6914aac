import type { NodeHostMetrics } from "../../host/index.ts";
import type { ReplicaStatus } from "../../replication/index.ts";
import { packageVersion } from "../../wire/package-version.ts";
import { metric } from "./metric-format.ts";
import { counterHelp, gaugeHelp, storeCountHelp } from "./metric-help.ts";
import { type EtcdSeries, etcdMetrics } from "./metrics-etcd.ts";
import type { HostSeries } from "./metrics-host.ts";
import { processMetrics } from "./metrics-process.ts";

/** Metrics of the etcd listener. */
export interface EtcdMetrics {
  readonly etcdConnections: number;
  readonly etcdCalls: number;
  readonly etcdCallsPending: number;
  readonly etcdCallsAborted: number;
  readonly etcdPendingBytes: number;
  readonly etcd: EtcdSeries;
}

/** Metrics of a replica, in addition to those of its host. */
export interface ServiceMetrics extends Partial<EtcdMetrics> {
  readonly clients: number;
  readonly clientMessages: number;
  readonly clientsRefused: number;
  readonly snapshotSaves?: number;
  /** When an operator last reported a verified backup, in seconds since 1970; 0 if none has since the start. */
  readonly backupVerifiedSeconds?: number;
  readonly damageFound?: number;
  /** Expiry of the certificate in seconds since 1970; absent without TLS. */
  readonly certificateExpiresSeconds?: number;
  /** 1 if the disk is nearly full, else 0. */
  readonly spaceLow: number;
}

/** The values of the metric `role`. Dashboards depend on them. */
const roleNumbers: Readonly<Record<ReplicaStatus["role"], number>> = {
  follower: 0,
  "pre-candidate": 1,
  candidate: 2,
  leader: 3,
};

const snakeCase = (name: string): string => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

/** The metrics of Raft. */
const raftMetrics = ({
  role,
  term,
  applied,
  commit,
  snapshot,
  waiting,
  divergedAt,
  stateFault,
  leader,
  repair,
  watches = 0,
}: ReplicaStatus) => ({
  role: roleNumbers[role],
  isLeader: role === "leader" ? 1 : 0,
  hasLeader: leader === null ? 0 : 1,
  term,
  commitIndex: commit,
  appliedIndex: applied,
  snapshotIndex: snapshot,
  commandsWaiting: waiting,
  watches,
  diverged: divergedAt === null ? 0 : 1,
  stateFault: stateFault === null ? 0 : 1,
  repairing: repair === undefined ? 0 : 1,
});

const spaceMetrics = ({ refusesWrites, behindForSpace }: ReplicaStatus) => ({
  writesRefused: refusesWrites === true ? 1 : 0,
  behindForSpace: behindForSpace === true ? 1 : 0,
});

/** The size of the store; empty if the state machine does not report it. */
const storeMetrics = ({
  stateSize,
}: ReplicaStatus): Partial<Record<"storeEntries" | "storeBytes" | "storeQuotaBytes", number>> => {
  if (stateSize == null) return {};
  const { entries, bytes, bytesMax } = stateSize;
  return { storeEntries: entries, storeBytes: bytes, ...(bytesMax === undefined ? {} : { storeQuotaBytes: bytesMax }) };
};

/**
 * Whether a count can become a metric: its name must be valid in Prometheus, and must not repeat one of `storeMetrics`.
 */
const isCountName = (name: string): boolean =>
  /^[a-z][a-zA-Z0-9]*$/.test(name) && !["entries", "bytes", "quotaBytes"].includes(name);

/** The further numbers that the state machine reports. */
const countMetrics = ({ stateSize }: ReplicaStatus): string =>
  Object.entries(stateSize?.counts ?? {})
    .filter(([name, value]) => isCountName(name) && Number.isFinite(value))
    .map(([name, value]) =>
      metric(`quorate_store_${snakeCase(name)}`, storeCountHelp.get(name) ?? "Reported by the state machine.", value),
    )
    .join("");

type Field = keyof (NodeHostMetrics &
  Omit<ServiceMetrics, "etcd"> &
  ReturnType<typeof raftMetrics> &
  ReturnType<typeof spaceMetrics> &
  ReturnType<typeof storeMetrics>);

const helpTexts: Readonly<Record<Field, string>> = { ...counterHelp, ...gaugeHelp };

const ownMetric = ([field, value]: readonly [string, number]): string => {
  const name = `quorate_${snakeCase(field)}`;
  const help = helpTexts[field as Field];
  if (field in counterHelp) return metric(`${name}_total`, help, value);
  if (!field.includes("Ms")) return metric(name, help, value);
  return metric(`${name.replace("_ms", "")}_seconds`, help, value / 1_000);
};

/** What the replica has recorded in histograms and in counters with labels. */
export interface RecordedMetrics {
  readonly series: HostSeries;
  /** The metrics of native requests, as text. */
  readonly requests: string;
}

/** The metrics of a replica in Prometheus text format. */
export const metricsText = (
  host: NodeHostMetrics,
  { etcd, ...service }: ServiceMetrics,
  status: ReplicaStatus,
  { series, requests }: RecordedMetrics,
): string =>
  Object.entries({ ...host, ...service, ...raftMetrics(status), ...spaceMetrics(status), ...storeMetrics(status) })
    .map(ownMetric)
    .join("") +
  countMetrics(status) +
  metric(
    "quorate_build_info",
    "Versions of quorate and Node.",
    1,
    `version="${packageVersion}",node_version="${process.versions.node}"`,
  ) +
  series.syncMetric("quorate_sync_duration_seconds") +
  series.roundTripMetric("quorate_peer_round_trip_seconds", (peer) => `peer="${peer}"`) +
  requests +
  (etcd === undefined ? "" : etcdMetrics(etcd, host, series, status)) +
  processMetrics();
