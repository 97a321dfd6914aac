import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, resolve } from "node:path";
import { issueCertificates } from "../../../../service/host/index.ts";
import { readCertificateFolder } from "../../../../service/host/tls/certificate-folder.ts";
import { clusterNameRule, isClusterName } from "../../../../service/host/tls/member-name.ts";
import { isLoopback } from "../../../../service/server/config/etcd-configuration.ts";
import { certificatesFolder } from "../../../../service/server/local-cluster/local-certificates.ts";
import { memberMax } from "../../../../service/wire/configuration-fields.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { complain } from "../../../terminal/terminal.ts";
import { defaultHostFields, movedHostFields } from "./host-fields.ts";
import { addressAt, checkHosts, hostOf, listenHostOf } from "./hosts.ts";
import {
  certificatesOf,
  checkHasAuthority,
  clusterFileIn,
  type ExistingSetup,
  type HostedMember,
  hostFolderOf,
  type MemberEntry,
  operatorName,
  type ReplicaFields,
  readSetup,
  type Setup,
  securityOf,
  writeClientFolders,
  writeClusterFile,
  writeHostFolder,
} from "./setup-folder.ts";

/** A member, and the folder for its machine. */
export interface WrittenHost extends HostedMember {
  readonly folder: string;
}

/** The folders that a command has written. */
export interface Written {
  readonly cluster: string;
  readonly hosts: readonly WrittenHost[];
  readonly clients: readonly string[];
}

/** Any other number tolerates no more failures than the next smaller one. */
const hostCounts: readonly number[] = [1, 3, 5];

const memberOn = (host: string, id: number): HostedMember => ({
  id,
  host,
  peer: addressAt(host, "peer"),
  client: addressAt(host, "client"),
});

const entriesOf = (members: readonly MemberEntry[], own: MemberEntry): readonly MemberEntry[] =>
  members.map((member) => (member.id === own.id ? own : member)).map(({ id, peer, client }) => ({ id, peer, client }));

/** Issues the certificate of a new replica, and writes its folder. `fields` are its other settings. */
const writeHost = async (
  { directory, cluster, members }: Setup,
  member: HostedMember,
  fields: Partial<ReplicaFields>,
): Promise<WrittenHost> => {
  const { id, host } = member;
  const listenHost = listenHostOf(host);
  await issueCertificates({ directory: certificatesOf(directory), cluster, members: [id], hosts: [host] });
  const folder = hostFolderOf(directory, host);
  await writeHostFolder(directory, folder, {
    format: 1,
    cluster,
    ...fields,
    member: id,
    members: entriesOf(members, memberOn(listenHost, id)),
    security: securityOf(`member-${id}`),
  });
  return { ...member, folder };
};

const isNewFolder = (path: string): boolean =>
  !existsSync(path) || (statSync(path).isDirectory() && readdirSync(path).length === 0);

/** Writes the files of a new cluster, which is named after `directory`. @throws CliError before it writes anything. */
export const createSetup = async (
  directory: string,
  given: readonly string[],
  servesEtcd: boolean,
): Promise<Written> => {
  const cluster = basename(resolve(directory));
  if (directory === "" || !isClusterName(cluster))
    throw usage(
      `the folder gives the cluster its name, but ${JSON.stringify(directory)} is not valid: use ${clusterNameRule}`,
    );
  const hosts = given.map(hostOf);
  if (!hostCounts.includes(hosts.length))
    throw usage(
      `give a folder and then 1, 3 or 5 hosts, not ${hosts.length}: three survive the loss of one, five of two`,
    );
  checkHosts(hosts);
  if (!isNewFolder(directory))
    throw usage(`${directory} exists already: name a new folder, or add a host with \`quorate setup add\``);
  const setup = { directory, cluster, members: hosts.map(memberOn) };
  await issueCertificates({
    directory: certificatesOf(directory),
    cluster,
    members: [],
    clients: [operatorName, "backup"],
  });
  // Replicas on loopback share a machine. Elsewhere, a restore must be able to move the directory away, which fails for
  // a mount point.
  const data = hosts.every(isLoopback) ? "data" : "/var/lib/quorate/data";
  const written: WrittenHost[] = [];
  for (const member of setup.members)
    written.push(await writeHost(setup, member, { directory: data, ...defaultHostFields(member.host, servesEtcd) }));
  const clients = await writeClientFolders(setup);
  // Written last: this file marks the folder as complete.
  await writeClusterFile(directory, setup, securityOf(`client-${operatorName}`, `${certificatesFolder}/`));
  return { cluster, hosts: written, clients };
};

/** A removed member keeps its certificate in the folder, so its id is not used again. */
const unusedIdOf = async ({ directory, members, replicas }: ExistingSetup): Promise<number> => {
  const { certificates } = await readCertificateFolder(certificatesOf(directory));
  const certified = certificates.flatMap(({ name }) => (name.kind === "member" ? name.member : []));
  const listed = [...members, ...[...replicas.values()].flatMap((fields) => fields.members)].map(({ id }) => id);
  const id = Math.max(...certified, ...listed) + 1;
  if (id > memberMax) throw usage(`id ${memberMax}, the highest, has been used: write the configuration by hand`);
  return id;
};

/**
 * Writes the folder of a replica that joins. `replaced` is the member that is still listed at the same host.
 *
 * @throws CliError before it writes anything.
 */
export const addHost = async (directory: string, given: string): Promise<Written & { readonly replaced?: number }> => {
  const host = hostOf(given);
  const setup = await readSetup(directory);
  const folder = hostFolderOf(directory, host);
  if (existsSync(folder))
    throw usage(
      `${folder} exists already: name another host. If the replica on ${host} is lost for good, move that folder out of hosts, and repeat the command`,
    );
  const others = setup.members.filter((member) => member.host !== host);
  checkHosts([...others.map((member) => member.host), host]);
  checkHasAuthority(directory);
  const model = [...setup.replicas.values()].find(({ member }) => others.some(({ id }) => id === member));
  if (model === undefined)
    throw usage(`${directory} has no folder of another member, whose settings the new replica needs: put one back`);
  const member = memberOn(host, await unusedIdOf(setup));
  const modelHost = others.find(({ id }) => id === model.member)!.host;
  const fields = { ...model, ...movedHostFields(model, modelHost, host), joins: true };
  const written = await writeHost({ ...setup, members: [...others, member] }, member, fields);
  const replaced = setup.members.find((one) => one.host === host)?.id;
  return { cluster: setup.cluster, hosts: [written], clients: [], ...(replaced !== undefined && { replaced }) };
};

/**
 * Gives the folders of the members and clients the current certificates, and the members of the cluster file.
 *
 * @throws CliError before it writes anything.
 */
export const updateSetup = async (directory: string): Promise<Written> => {
  const setup = await readSetup(directory);
  const found = setup.members.map((member) => {
    const folder = hostFolderOf(directory, member.host);
    const fields = setup.replicas.get(folder);
    if (fields?.member !== member.id)
      throw usage(
        `replica ${member.id} is a member, but ${folder} does not have its configuration: put it there, finish \`quorate member replace\`, or delete the member from ${clusterFileIn(directory)}`,
      );
    return { member, folder, fields };
  });
  for (const { member, folder, fields } of found) {
    const members = entriesOf(setup.members, fields.members.find(({ id }) => id === member.id)!);
    await writeHostFolder(directory, folder, { ...fields, members, joins: undefined });
  }
  for (const [folder, { member }] of setup.replicas)
    if (found.every((one) => one.folder !== folder))
      complain(`warning: replica ${member} is not a member: unless it is about to join, move ${folder} out of hosts`);
  const hosts = found.map(({ member, folder }) => ({ ...member, folder }));
  return { cluster: setup.cluster, hosts, clients: await writeClientFolders(setup) };
};
