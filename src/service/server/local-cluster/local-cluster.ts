import { existsSync, readdirSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import {
  aDirectory,
  aPath,
  aText,
  checkFields,
  checkValue,
  optional,
  wholeNumber,
} from "../../../model/arguments/check-argument.ts";
import type { NodeId } from "../../../model/index.ts";
import { isLockFile } from "../../host/directory/socket-file-lock.ts";
import { type CertificateFiles, issueCertificates, nodeFiles } from "../../host/index.ts";
import { type ClusterFile, readClusterFile } from "../../wire/cluster-file.ts";
import { ConfigurationError } from "../../wire/configuration-error.ts";
import { memberMax } from "../../wire/configuration-fields.ts";
import { readJsonFile } from "../../wire/json-file.ts";
import { pbftReplicasMin, tooFewForPbft } from "../../wire/pbft/limits.ts";
import { makeSigningKeys } from "../pbft/signing-keys.ts";
import { freePorts } from "./free-ports.ts";
import { certificatesFolder, clientName } from "./local-certificates.ts";

/** Options of a local cluster. */
export interface LocalClusterOptions {
  readonly directory: string;
  readonly cluster: string;
  readonly replicas: number;
  /** The file of a custom state machine. */
  readonly machine?: string;
  /** How the replicas agree: Raft by default. PBFT tolerates replicas that lie, and needs at least four. */
  readonly consensus?: "raft" | "pbft";
  /** Without certificates; for tests. */
  readonly open?: boolean;
}

/** The files of a local cluster. */
export interface LocalCluster {
  readonly directory: string;
  readonly clusterFile: string;
  /** The configuration file of each replica, by id. */
  readonly replicaFiles: ReadonlyMap<NodeId, string>;
}

const clusterFileName = "cluster.json";

const replicaFileOf = (directory: string, id: NodeId): string => join(directory, `replica-${id}.json`);

/** Atomic and durable, since another process may be waiting for the file. */
const writeJson = (file: string, value: object): Promise<void> =>
  nodeFiles.writeSmall(file, new TextEncoder().encode(`${JSON.stringify(value, null, 2)}\n`));

/** The security fields of a configuration file in `folder`. */
const securityOf = (folder: string, files: CertificateFiles | undefined): object =>
  files === undefined
    ? { kind: "open" }
    : {
        kind: "tls",
        authority: relative(folder, files.authorityFile),
        certificate: relative(folder, files.certificateFile),
        key: relative(folder, files.keyFile),
      };

/** Whether this directory contains a cluster. */
export const hasLocalCluster = (directory: string): boolean => existsSync(join(directory, clusterFileName));

/**
 * The files of the cluster in a directory.
 *
 * @throws ConfigurationError.
 */
export const readLocalCluster = (path: string): LocalCluster & { readonly file: ClusterFile } => {
  checkValue("readLocalCluster", path, aDirectory, 'readLocalCluster("quorate-data")');
  const directory = resolve(path);
  const clusterFile = join(directory, clusterFileName);
  const file = readClusterFile(clusterFile);
  const replicaFiles = new Map(
    file.members
      .map(({ id }): [NodeId, string] => [id, replicaFileOf(directory, id)])
      .filter(([, replicaFile]) => existsSync(replicaFile)),
  );
  return { directory, clusterFile, replicaFiles, file };
};

/** Sets fields in the configuration file of a replica, and removes those that are undefined. */
export const configureReplica = (file: string, fields: object): Promise<void> =>
  writeJson(file, { ...(readJsonFile(file) as object), ...fields });

/** Sets fields in the configuration file of each replica. */
export const configureReplicas = async ({ replicaFiles }: LocalCluster, fields: object): Promise<void> => {
  for (const file of replicaFiles.values()) await configureReplica(file, fields);
};

/**
 * Creates the files of a local cluster: certificates for the replicas and a client, a configuration file for each
 * replica, and the cluster file for clients. Ports are chosen once and then kept.
 *
 * @throws ConfigurationError if the directory contains other files.
 */
export const makeLocalCluster = async (options: LocalClusterOptions): Promise<LocalCluster> => {
  checkFields(
    "makeLocalCluster",
    options,
    { directory: aDirectory, cluster: aText, replicas: wholeNumber(1, memberMax), machine: optional(aPath) },
    'makeLocalCluster({ directory: "data", cluster: "test", replicas: 3 })',
  );
  const { cluster, replicas, open = false, machine, consensus } = options;
  const isPbft = consensus === "pbft";
  if (isPbft && replicas < pbftReplicasMin) throw new ConfigurationError(`${tooFewForPbft(replicas)}.`);
  if (isPbft && machine !== undefined)
    throw new ConfigurationError("a cluster on PBFT runs the key-value store, not a custom state machine.");
  const directory = resolve(options.directory);
  if (existsSync(directory) && readdirSync(directory).some((name) => !isLockFile(name)))
    throw new ConfigurationError(
      `${directory} has files but no ${clusterFileName}: name an empty or new directory for the cluster.`,
    );
  await nodeFiles.makeDirectory(directory);
  const ids = Array.from({ length: replicas }, (_, id) => id);
  const issued = open
    ? undefined
    : await issueCertificates({
        directory: join(directory, certificatesFolder),
        cluster,
        members: ids,
        clients: [clientName],
      });
  const ports = await freePorts(3 * replicas);
  const at = (index: number): string => `127.0.0.1:${ports[index]}`;
  const keys = isPbft ? await makeSigningKeys(join(directory, certificatesFolder), ids) : null;
  const members = ids.map((id) => ({
    id,
    peer: at(3 * id),
    client: at(3 * id + 1),
    ...(keys === null ? {} : { publicKey: keys.get(id)!.publicKey }),
  }));
  for (const id of ids)
    await writeJson(replicaFileOf(directory, id), {
      format: 1,
      cluster,
      member: id,
      directory: `replica-${id}`,
      members,
      admin: at(3 * id + 2),
      security: securityOf(directory, issued?.members.get(id)),
      ...(machine === undefined ? {} : { machine: relative(directory, resolve(machine)) }),
      ...(keys === null ? {} : { consensus, signingKey: relative(directory, keys.get(id)!.file) }),
    });
  // Written last: this file marks the cluster as complete.
  await writeJson(join(directory, clusterFileName), {
    format: 1,
    cluster,
    members: ids.map((id) => ({ id, client: at(3 * id + 1), admin: at(3 * id + 2) })),
    security: securityOf(directory, issued?.clients.get(clientName)),
    ...(isPbft ? { consensus } : {}),
  });
  return readLocalCluster(directory);
};
