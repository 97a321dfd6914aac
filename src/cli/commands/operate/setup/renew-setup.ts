import { issueCertificates } from "../../../../service/host/index.ts";
import { readCertificateFolder } from "../../../../service/host/tls/certificate-folder.ts";
import {
  certificatesOf,
  checkHasAuthority,
  copyCertificate,
  readSetup,
  type Setup,
  writeClientFolders,
} from "./setup-folder.ts";

/** The folders that have received a new certificate. */
export interface Renewed {
  readonly cluster: string;
  readonly hosts: readonly { readonly id: number; readonly folder: string }[];
  readonly clients: readonly string[];
}

const clientsOf = async ({ directory, cluster }: Setup): Promise<readonly string[]> => {
  const { certificates } = await readCertificateFolder(certificatesOf(directory));
  return certificates.flatMap(({ name }) => (name.kind === "client" && name.cluster === cluster ? name.client : []));
};

/**
 * Issues a new certificate for each replica that has a folder and for each client, and copies it into that folder.
 *
 * The replicas need not be the members of the cluster file. They differ during a replacement, and the command that
 * finishes a replacement needs valid certificates.
 *
 * @throws CliError before it writes anything.
 */
export const renewSetup = async (directory: string): Promise<Renewed> => {
  const setup = await readSetup(directory);
  checkHasAuthority(directory);
  const { cluster, replicas } = setup;
  const hosts = [...replicas].map(([folder, { member }]) => ({ id: member, folder }));
  hosts.sort((one, other) => one.id - other.id);
  await issueCertificates({
    directory: certificatesOf(directory),
    cluster,
    members: hosts.map(({ id }) => id),
    clients: await clientsOf(setup),
  });
  for (const { id, folder } of hosts) await copyCertificate(directory, `member-${id}`, folder);
  return { cluster, hosts, clients: await writeClientFolders(setup) };
};
