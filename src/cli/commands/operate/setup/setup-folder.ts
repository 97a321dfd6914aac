import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { nodeFiles } from "../../../../service/host/index.ts";
import { readCertificateFolder } from "../../../../service/host/tls/certificate-folder.ts";
import { authorityKeyName } from "../../../../service/host/tls/renewal-text.ts";
import { readReplicaConfiguration } from "../../../../service/server/index.ts";
import { certificatesFolder } from "../../../../service/server/local-cluster/local-certificates.ts";
import { addressText, readClusterFile } from "../../../../service/wire/index.ts";
import { readJsonFile } from "../../../../service/wire/json-file.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { manifestUrl } from "../../../../tools/package/built-files.ts";
import type { HostFields } from "./host-fields.ts";
import { addressAt, folderNameOf } from "./hosts.ts";

/** An entry of `members` in a configuration file. */
export interface MemberEntry {
  readonly id: number;
  readonly peer: string;
  readonly client: string;
}

/** A member with the addresses at which the others reach it. */
export interface HostedMember extends MemberEntry {
  readonly host: string;
}

/** The content of a configuration file. Fields that the operator has added are kept. */
export interface ReplicaFields extends HostFields {
  readonly member: number;
  readonly members: readonly MemberEntry[];
  readonly [field: string]: unknown;
}

export interface Setup {
  readonly directory: string;
  readonly cluster: string;
  readonly members: readonly HostedMember[];
}

/** The folder of `quorate setup`. Its cluster file says who the members are, since `quorate member` updates that file. */
export interface ExistingSetup extends Setup {
  /** The configurations in `hosts/` by their folders, including those of former and future members. */
  readonly replicas: ReadonlyMap<string, ReplicaFields>;
}

/** The client of the cluster file at the top of the folder. */
export const operatorName = "operator";

export const certificatesOf = (directory: string): string => join(directory, certificatesFolder);
export const clusterFileIn = (folder: string): string => join(folder, "cluster.json");
export const replicaFileIn = (folder: string): string => join(folder, "replica.json");
export const hostFolderOf = (directory: string, host: string): string => join(directory, "hosts", folderNameOf(host));

const writeJson = (file: string, value: object): Promise<void> =>
  nodeFiles.writeSmall(file, Buffer.from(`${JSON.stringify(value, null, 2)}\n`));

/** The field `security` for the owner of a certificate, such as `member-0`. */
export const securityOf = (owner: string, prefix = ""): object => ({
  kind: "tls",
  authority: `${prefix}authority.crt`,
  certificate: `${prefix}${owner}.crt`,
  key: `${prefix}${owner}.key`,
});

export const copyCertificate = async (directory: string, owner: string, folder: string): Promise<void> => {
  await nodeFiles.makeDirectory(folder);
  for (const name of ["authority.crt", `${owner}.key`, `${owner}.crt`]) {
    // The operator may have deleted a key after handing it out.
    const bytes = await nodeFiles.readSmall(join(certificatesOf(directory), name));
    if (bytes !== null) await nodeFiles.writeSmall(join(folder, name), bytes);
  }
};

/** Writes a replica's configuration, and copies its certificate. A unit that exists already is kept. */
export const writeHostFolder = async (directory: string, folder: string, fields: ReplicaFields): Promise<void> => {
  await copyCertificate(directory, `member-${fields.member}`, folder);
  await writeJson(replicaFileIn(folder), fields);
  const unit = join(folder, "quorate.service");
  if (!existsSync(unit))
    await nodeFiles.writeSmall(unit, await readFile(new URL("deploy/quorate.service", manifestUrl)));
};

export const writeClusterFile = (folder: string, { cluster, members }: Setup, security: object): Promise<void> =>
  writeJson(clusterFileIn(folder), {
    format: 1,
    cluster,
    members: members.map(({ id, client }) => ({ id, client })),
    security,
  });

/** Writes a folder for each client that has a certificate, except the operator, and returns the folders. */
export const writeClientFolders = async (setup: Setup): Promise<readonly string[]> => {
  const folders: string[] = [];
  for (const { file, name } of (await readCertificateFolder(certificatesOf(setup.directory))).certificates) {
    if (name.kind !== "client" || name.cluster !== setup.cluster || name.client === operatorName) continue;
    const owner = basename(file, ".crt");
    const folder = join(setup.directory, "clients", owner.slice("client-".length));
    await copyCertificate(setup.directory, owner, folder);
    await writeClusterFile(folder, setup, securityOf(owner));
    folders.push(folder);
  }
  return folders;
};

const readReplicas = async (directory: string, cluster: string): Promise<ExistingSetup["replicas"]> => {
  const replicas = new Map<string, ReplicaFields>();
  for (const name of await nodeFiles.list(join(directory, "hosts"))) {
    const folder = join(directory, "hosts", name);
    const file = replicaFileIn(folder);
    if (!existsSync(file)) continue;
    if (readReplicaConfiguration(file).cluster !== cluster)
      throw usage(`${file} is not of the cluster that ${clusterFileIn(directory)} names: put the right file back`);
    replicas.set(folder, readJsonFile(file) as ReplicaFields);
  }
  return replicas;
};

/** @throws CliError unless `quorate setup create` has made the folder; ConfigurationError. */
export const readSetup = async (directory: string): Promise<ExistingSetup> => {
  const absent = [clusterFileIn(directory), join(directory, "hosts")].find((path) => !existsSync(path));
  if (absent !== undefined) throw usage(`there is no ${absent}: name the folder that \`quorate setup create\` made`);
  const { cluster, members } = readClusterFile(clusterFileIn(directory));
  const replicas = await readReplicas(directory, cluster);
  const entries = [...replicas.values()].flatMap((fields) => fields.members);
  const hosted = members.map(({ id, client: address }) => {
    const client = addressText(address);
    // The cluster file has no peer addresses.
    const peer = entries.find((one) => one.id === id && one.client === client)?.peer ?? addressAt(address.host, "peer");
    return { id, peer, client, host: address.host };
  });
  return { directory, cluster, members: hosted.sort((one, other) => one.id - other.id), replicas };
};

/** @throws CliError if the key is missing. Without this check, a folder without certificates would get a new authority. */
export const checkHasAuthority = (directory: string): void => {
  const key = join(certificatesOf(directory), authorityKeyName);
  if (!existsSync(key)) throw usage(`there is no ${key}, which signs the new certificate: put it back first`);
};
