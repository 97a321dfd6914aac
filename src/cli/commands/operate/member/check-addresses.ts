import { setTimeout as sleep } from "node:timers/promises";
import { CertificateError } from "../../../../service/host/errors.ts";
import type { MemberAddress } from "../../../../service/replication/index.ts";
import type { ReplicaReport } from "../../../../service/wire/client-protocol.ts";
import { addressOf } from "../../../../service/wire/configuration-fields.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import type { Member, Probe } from "./member-list.ts";

/**
 * The report of replica `id` at this client address, or null if it doesn't answer there.
 *
 * @throws CliError if another replica answers, which reveals a wrong id, or another name for that replica's address.
 */
const reportAt = async (probe: Probe, id: number, client: string): Promise<ReplicaReport | null> => {
  try {
    const answer = await probe(id, addressOf(client)!);
    return answer.kind === "report" ? answer.report : null;
  } catch (error) {
    if (!(error instanceof CertificateError)) return null;
    throw usage(`another replica answers at ${client}: ${error.message}. Correct the id or the address`);
  }
};

/**
 * Checks the new addresses of replica `id`. A replacement may take over the addresses of a member that is down, and a
 * replica that is down may be started at its new addresses later.
 *
 * @returns Its report, if it answers there.
 * @throws CliError if they can't be this replica's.
 */
export const checkAddresses = async (
  probe: Probe,
  members: readonly Member[],
  id: number,
  { peer, client }: MemberAddress,
): Promise<ReplicaReport | null> => {
  if (peer === client) throw usage(`--peer and --client are both ${peer}: a replica needs a port for each`);
  for (const address of [peer, client]) {
    if (!addressOf(address)?.port) throw usage(`${address} is not a valid address: give a port from 1 to 65535`);
    const owner = members.find((one) => one.id !== id && one.responds && [one.peer, one.client].includes(address));
    if (owner !== undefined)
      throw usage(`${address} is an address of replica ${owner.id}, which is running: give those of replica ${id}`);
  }
  const running = members.find((one) => one.id === id && one.responds);
  const report = await reportAt(probe, id, client);
  if (report === null && running !== undefined && running.client !== client)
    throw usage(
      `replica ${id} is running at ${running.client}, and does not answer at ${client}: correct the id or the address, or stop the replica first`,
    );
  return report;
};

const portOf = (address: string | null | undefined): number | undefined => addressOf(address ?? "")?.port;

/**
 * The open connections of a running member would hide a wrong peer address until its next restart. The operator's machine
 * need not reach that address, so only its port is checked.
 *
 * @throws CliError.
 */
export const checkMovedPeer = (member: Member, report: ReplicaReport | null, peer: string): void => {
  const port = portOf(report?.peers?.find(({ id }) => id === member.id)?.peer);
  // If the old port differs from its own too, the network translates ports.
  if (member.responds && port !== undefined && port === portOf(member.peer) && port !== portOf(peer))
    throw usage(`replica ${member.id} listens for peers on port ${port}, not ${portOf(peer)}: correct --peer`);
};

/** Time for a replica that was started just now. */
const startMsMax = 15_000;
const retryMs = 200;

/** Waits until a new replica answers at its client address. @throws CliError if it doesn't. */
export const checkStarted = async (
  probe: Probe,
  id: number,
  client: string,
  deadline: AbortSignal | undefined,
): Promise<void> => {
  for (const untilMs = performance.now() + startMsMax; performance.now() < untilMs; await sleep(retryMs)) {
    if (deadline?.aborted === true) break;
    if ((await reportAt(probe, id, client)) !== null) return;
  }
  throw usage(
    `replica ${id} does not answer at ${client}: start it, or correct the id or --client. Nothing was changed`,
  );
};
