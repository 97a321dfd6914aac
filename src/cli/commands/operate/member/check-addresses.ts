import { CertificateError } from "../../../../service/host/errors.ts";
import type { MemberAddress } from "../../../../service/replication/index.ts";
import { addressOf } from "../../../../service/wire/configuration-fields.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import type { Member, Probe } from "./member-list.ts";

/** @throws CliError if another replica answers, which reveals a wrong id, or another name for that replica's address. */
const answersAt = async (probe: Probe, id: number, client: string): Promise<boolean> => {
  try {
    await probe(id, addressOf(client)!);
    return true;
  } catch (error) {
    if (!(error instanceof CertificateError)) return false;
    throw usage(`another replica answers at ${client}: ${error.message}. Correct the id or the address`);
  }
};

/**
 * Checks the new addresses of replica `id`. A replacement may take over the addresses of a member that is down, and a
 * replica that is down may be started at its new addresses later.
 *
 * @throws CliError if they can't be this replica's.
 */
export const checkAddresses = async (
  probe: Probe,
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
  const running = members.find((one) => one.id === id && one.responds);
  if (!(await answersAt(probe, id, client)) && running !== undefined && running.client !== client)
    throw usage(
      `replica ${id} is running at ${running.client}, and does not answer at ${client}: correct the id or the address, or stop the replica first`,
    );
};

/**
 * Checks the new peer address of a member that runs. Its open connections would hide a wrong one until its next restart.
 * The operator's machine need not reach that address, so this compares only the port with the one that it listens on.
 *
 * @throws CliError.
 */
export const checkPeerPort = async (probe: Probe, member: Member, { peer, client }: MemberAddress): Promise<void> => {
  if (!member.responds) return;
  const answer = await probe(member.id, addressOf(client)!).catch(() => null);
  const own = answer?.kind === "report" ? answer.report.peers?.find(({ id }) => id === member.id) : undefined;
  const [ownPort, oldPort, newPort] = [own?.peer, member.peer, peer].map((text) => addressOf(text ?? "")?.port);
  // If the old port differs too, the network may translate ports.
  if (ownPort !== undefined && oldPort === ownPort && newPort !== ownPort)
    throw usage(
      `replica ${member.id} is running, and its peers connect to port ${ownPort}, not ${newPort}: correct --peer, or stop the replica first`,
    );
};
