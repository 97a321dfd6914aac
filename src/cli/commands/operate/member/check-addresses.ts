import { socketConnector } from "../../../../service/client/connection/socket-connector.ts";
import { CertificateError } from "../../../../service/host/errors.ts";
import type { MemberAddress } from "../../../../service/replication/index.ts";
import { addressOf } from "../../../../service/wire/configuration-fields.ts";
import type { ClusterFile } from "../../../../service/wire/index.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import { askReplica } from "../ask-replica.ts";
import type { Member } from "./member-list.ts";

/**
 * Finds a wrong id, or another name for a running replica's address. An address that doesn't answer is accepted, since
 * the replica may be started later.
 */
const checkCertificateAt = async ({ security, cluster }: ClusterFile, id: number, client: string): Promise<void> => {
  if (security.kind !== "tls") return;
  const connector = await socketConnector(security, cluster);
  await askReplica(connector, id, addressOf(client)!, { kind: "status", id: 1 }).catch((error: unknown) => {
    if (error instanceof CertificateError)
      throw usage(`another replica answers at ${client}: ${error.message}. Correct the id or the address`);
  });
};

/**
 * Checks the new addresses of replica `id`. A replacement may take over the addresses of a member that is down.
 *
 * @throws CliError if they can't be this replica's.
 */
export const checkAddresses = async (
  file: ClusterFile,
  members: readonly Member[],
  id: number,
  { peer, client }: MemberAddress,
): Promise<void> => {
  if (peer === client) throw usage(`--peer and --client are both ${peer}: a replica needs a port for each`);
  for (const address of [peer, client]) {
    if (!addressOf(address)?.port) throw usage(`${address} is not a valid address: give a port from 1 to 65535`);
    const owner = members.find((one) => one.id !== id && one.responds && [one.peer, one.client].includes(address));
    if (owner !== undefined)
      throw usage(`${address} is an address of replica ${owner.id}, which is running: give those of replica ${id}`);
  }
  await checkCertificateAt(file, id, client);
};
