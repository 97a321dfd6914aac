// The names and addresses that the hosts of the system agree on.
import type { ClusterFile } from "../../../src/entries/client.ts";
import type { ReplicaConfiguration } from "../../../src/entries/node.ts";
import type { BuildName } from "./builds.ts";

export const founders: readonly number[] = [0, 1, 2];
/** The replica that replaces a founder. */
export const spare = 3;
export const replicaIds: readonly number[] = [...founders, spare];

export const ports = { peer: 7600, client: 7700, admin: 7800, etcd: 2379 } as const;
export const dataFolder = "/data";
/** A replica prints this once it has read its disk and listens. */
export const startedLine = "the replica takes part";

export const hostOf = (id: number): string => `replica-${id}`;

/** What a run draws for all its replicas. */
export interface ReplicaSizes {
  readonly segmentBytes: number;
  readonly snapshotEvery: number;
  /** Whether a kill may tear a batch of the log. */
  readonly tears?: boolean;
}

/** What a replica gets as JSON, in the variable `REPLICA`. */
export interface ReplicaSettings extends ReplicaSizes {
  readonly build: BuildName;
  readonly id: number;
}

const security = { kind: "open" } as const;

const addressesOf = (id: number) => ({
  id,
  peer: { host: hostOf(id), port: ports.peer },
  client: { host: hostOf(id), port: ports.client },
});

export const configurationOf = ({ id, snapshotEvery }: ReplicaSettings): ReplicaConfiguration => ({
  file: "/etc/replica.json",
  cluster: "store",
  member: id,
  directory: dataFolder,
  members: (id === spare ? replicaIds : founders).map(addressesOf),
  voters: id === spare ? [] : founders,
  admin: { host: hostOf(id), port: ports.admin },
  adminNames: [hostOf(id)],
  etcd: { address: { host: hostOf(id), port: ports.etcd }, allowRemotePlaintext: true },
  security,
  quotaBytes: 100_000_000,
  snapshotEvery,
});

export const clusterFile: ClusterFile = {
  file: "/tmp/cluster.json",
  cluster: "store",
  members: founders.map(addressesOf).map(({ id, client }) => ({ id, client })),
  security,
};

/** The same as the content of a file. */
export const clusterFileText: string = JSON.stringify({
  format: 1,
  cluster: "store",
  members: founders.map((id) => ({ id, client: `${hostOf(id)}:${ports.client}` })),
  security,
});
