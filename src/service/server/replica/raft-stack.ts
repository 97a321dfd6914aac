import { type Bound, stack } from "../../../model/index.ts";
import { raft } from "../../consensus/raft/raft.ts";
import { hostSessions, type NodeHostOptions, nodeFiles } from "../../host/index.ts";
import { featureNames } from "../../host/transport/features.ts";
import { etcdFeatures } from "../../replication/client-urls.ts";
import { keepsFilesFeature } from "../../replication/entry.ts";
import { featureOfStored, replicatedService, type ServiceOptions } from "../../replication/index.ts";
import { logOptions } from "../../replication/log-options.ts";
import { runsInTransactions, transactionsFeature } from "../../replication/transactions/decision.ts";
import { keyValueMachine } from "../../store/index.ts";
import { etcdUrlOf } from "../config/etcd-configuration.ts";
import type { ReplicaObserver } from "../log/replica-observer.ts";
import type { StoredAccess } from "../requests/rights-gate.ts";
import { LeaseClock } from "./lease-clock.ts";
import { memoryForState, memoryLimits } from "./quota-memory.ts";
import type { AnyService, ReplicaServerOptions, ServedService } from "./replica-options.ts";
import { reportingAccess } from "./stored-access.ts";
import { supervisorOf } from "./supervisor.ts";
import type { ReplicaPort } from "./waiting-replica.ts";
import { watchedMachine } from "./watched-machine.ts";

/** A killed leader is noticed by its closed connections, long before this timeout. */
const electionTimeoutMsDefault = 1_000;
/**
 * How much of the log stays in memory. It exceeds what Raft has in flight to a follower or keeps behind a snapshot, so
 * a healthy cluster never reads its log from the disk.
 */
const residentBytesMax = 12 * 1024 * 1024;

/** What the protocol between the replicas adds to the options of the host. */
export type ConsensusOptions = Pick<
  NodeHostOptions<ReplicaPort>,
  "storage" | "founding" | "featureOf" | "features" | "signing" | "limits" | "admitsForgetful"
> & { readonly stack: Bound<ReplicaPort> };

/**
 * The service as this replica runs it: with the options that its files decide, and with errors reported.
 */
const ownService = (
  { machine, options }: ServedService,
  replica: ServiceOptions["replica"],
  { log, store }: ReplicaObserver,
): AnyService => {
  const onError = (error: unknown): void => log.emit({ kind: "machine failed", error, untold: 0 });
  const isStore = machine.name === keyValueMachine().name;
  const watched = watchedMachine(machine, onError, isStore ? { answers: store, leases: new LeaseClock() } : undefined);
  const host = { isOneRelease: false, supervisor: isStore ? undefined : supervisorOf(log, onError) };
  return replicatedService(watched, { ...options, replica: { ...options.replica, ...replica }, host });
};

/** A replica that agrees with the others by Raft. */
export const raftHostOptions = (
  { configuration, service, raft: options, founds, storage }: ReplicaServerOptions,
  onStoredAccess: (stored: StoredAccess) => void,
  observer: ReplicaObserver,
): ConsensusOptions => {
  const { voters, snapshotEvery } = configuration;
  const electionTimeoutMs = options?.electionTimeoutMs ?? configuration.electionTimeoutMs ?? electionTimeoutMsDefault;
  const kept = snapshotEvery === undefined ? {} : { entriesKept: Math.ceil(snapshotEvery / 2) };
  const plain = raft<unknown, unknown>({
    ...logOptions(electionTimeoutMs),
    ...kept,
    ...options,
    voters,
  });
  const server = observer.raft.observed(plain);
  const log = stack(service.machine.access === undefined ? server : reportingAccess(server, onStoredAccess), {
    sessions: hostSessions<never>("raft") as never,
  });
  const keepsFiles = service.machine.onVolume !== undefined && (storage?.files ?? nodeFiles).readNow !== undefined;
  const replica = {
    memoryBytes: service.options.replica?.memoryBytes ?? memoryForState(memoryLimits()),
    ...(snapshotEvery !== undefined && { snapshotEvery }),
  };
  return {
    stack: ownService(service, replica, observer).replica(log as never, undefined, hostSessions("forward")),
    ...(voters.length === 0 ? {} : { founding: { voters, founds: founds === true } }),
    storage: { residentBytesMax, ...storage },
    featureOf: featureOfStored,
    features: [
      ...featureNames.filter((name) => name !== transactionsFeature || runsInTransactions(service.machine)),
      ...(keepsFiles ? [keepsFilesFeature] : []),
      ...(configuration.etcd ? etcdFeatures(etcdUrlOf(configuration)) : []),
    ],
  };
};
