import { leaderIn, OperatorError } from "../../../../service/client/index.ts";
import type { MemberAddress } from "../../../../service/replication/index.ts";
import { type ClusterFile, setClusterMember } from "../../../../service/wire/index.ts";
import { CliError, usage } from "../../../../tools/errors/cli-error.ts";
import { exitUnavailable } from "../../../../tools/errors/exit-code.ts";
import { complain } from "../../../terminal/terminal.ts";
import { checkAddresses, checkMovedPeer, checkStarted } from "./check-addresses.ts";
import { type Connection, type Member, memberAt, type Probe } from "./member-list.ts";

/** A cluster at the start of a command. Each change below returns the sentence that reports its success. */
export interface Operated {
  readonly connection: Connection;
  readonly file: ClusterFile;
  readonly members: readonly Member[];
  readonly probe: Probe;
  /** Aborted when `--timeout` has passed; undefined without that option. */
  readonly deadline: AbortSignal | undefined;
}

/** Updates the cluster file, so that new clients can reach the member if it becomes the leader. */
const tellClients = ({ file }: ClusterFile, id: number, client: string | null): void => {
  try {
    setClusterMember(file, id, client);
  } catch (error) {
    // Only warn, because the change to the cluster itself has already succeeded.
    complain(`quorate: done, but ${file} cannot be written (${(error as Error).message}): update its members by hand.`);
  }
};

const addLearner = async (
  { connection, file }: Operated,
  id: number,
  { peer, client }: MemberAddress,
): Promise<void> => {
  await connection.setAddress(id, { peer, client });
  await connection.changeMembers({ learners: [id] });
  tellClients(file, id, client);
};

/** Adds a learner, which receives the log but has no vote. */
export const add = async (cluster: Operated, id: number, address: MemberAddress): Promise<string> => {
  const { members } = cluster;
  // Refuse an existing member: adding it again would change its address, and demote a voter to a learner.
  if (members.some((member) => member.id === id))
    throw usage(`replica ${id} is already a member: give a new replica an id that was never used`);
  await checkAddresses(cluster.probe, members, id, address);
  await addLearner(cluster, id, address);
  return `replica ${id} is a learner; promote it when it has caught up`;
};

export const move = async (cluster: Operated, id: number, { peer, client }: MemberAddress): Promise<string> => {
  const { connection, file, members } = cluster;
  const member = memberAt(members, id);
  checkMovedPeer(member, await checkAddresses(cluster.probe, members, id, { peer, client }), peer);
  await connection.setAddress(id, { peer, client });
  tellClients(file, id, client);
  return `replica ${id} is now at ${peer}, for clients at ${client}; change its configuration file too`;
};

/** Why waiting longer would not let a learner catch up; null if it may. */
const obstacleOf = async (connection: Connection, id: number): Promise<CliError | null> => {
  const reports = await connection.status();
  if (reports.get(id)?.behindForSpace === true)
    return usage(
      `replica ${id} cannot catch up: its disk has no space for what the leader sends. Free or enlarge its volume, and then promote it again`,
    );
  const leader = leaderIn([...reports.values()]);
  const refused = leader?.unlinked.find((one) => one.id === id);
  if (refused !== undefined)
    return usage(
      `replica ${id} cannot catch up: it has no connection to the leader, replica ${leader!.member}: ${refused.why}. If its disk is new, remove it and add it with an id that was never used`,
    );
  const peer = leader?.peers?.find((one) => one.id === id)?.peer;
  if (peer === undefined || reports.get(id)?.term !== 0) return null;
  return usage(
    `replica ${id} is running, but the leader has not reached it at ${peer}, so it stays a learner. Open that port, or correct the address with \`quorate member move ${id}\`, and repeat the command`,
  );
};

/** Makes a learner a voter, and removes `removed` in the same change. With a deadline, it retries while the learner lags. */
const changeVoters = async ({ connection, deadline }: Operated, id: number, removed: readonly number[]) => {
  for (;;) {
    try {
      return await connection.changeMembers({ voters: [id], removed });
    } catch (error) {
      if (!(error instanceof OperatorError) || error.why !== "lags") throw error;
      const obstacle = await obstacleOf(connection, id);
      if (obstacle !== null) throw obstacle;
      if (deadline === undefined)
        throw new CliError(
          exitUnavailable,
          `replica ${id} has not caught up in time, and stays a learner. Check that it runs at the addresses that \`quorate member list\` shows, and repeat the command. For a large store, add --timeout SECONDS`,
        );
    }
  }
};

export const promote = async (cluster: Operated, id: number): Promise<string> => {
  memberAt(cluster.members, id);
  await changeVoters(cluster, id, []);
  return `replica ${id} is a voter`;
};

/** After an interrupted removal, a replica may have left the cluster but still be in the cluster file. */
const checkRemovable = ({ file, members }: Operated, id: number): void => {
  if (!file.members.some((member) => member.id === id)) memberAt(members, id);
};

/** The last steps of a removal. They must follow the change of members, which the leader may refuse. */
const forget = async ({ connection, file }: Operated, id: number): Promise<void> => {
  await connection.setAddress(id, null);
  tellClients(file, id, null);
};

export const remove = async (cluster: Operated, id: number): Promise<string> => {
  checkRemovable(cluster, id);
  await cluster.connection.changeMembers({ removed: [id] });
  await forget(cluster, id);
  return `replica ${id} was removed: stop it, and never start it again`;
};

/** A repeated `replace` finds its new replica among the members, as a learner or after the old one has left. */
const checkResumable = ({ members }: Operated, old: number, added: Member, { peer, client }: MemberAddress): void => {
  if (added.kind !== "learner" && members.some(({ id, kind }) => id === old && kind === "voter"))
    throw usage(
      `replica ${added.id} is already a voter: give the id of the new replica, or only remove the old one with \`quorate member remove ${old}\``,
    );
  if (added.client !== client || (added.peer ?? peer) !== peer)
    throw usage(
      `replica ${added.id} is already a member, with other addresses: correct the id, or the addresses with \`quorate member move ${added.id}\``,
    );
};

/** Replaces a member that is down. It stays a member until the new replica has caught up. */
export const replace = async (cluster: Operated, old: number, id: number, address: MemberAddress): Promise<string> => {
  const { members } = cluster;
  if (old === id) throw usage(`both ids are ${id}: give the new replica an id that was never used`);
  const added = members.find((member) => member.id === id);
  if (added?.kind === "voter" && [...members, ...cluster.file.members].every((member) => member.id !== old))
    return `nothing to do: replica ${id} is a voter, and replica ${old} is not a member`;
  checkRemovable(cluster, old);
  if (members.some((member) => member.id === old && member.responds)) {
    const down = members.filter(({ responds }) => !responds).map((member) => member.id);
    const hint = down.length === 0 ? "" : ` Unreachable: replica ${down.join(", ")}.`;
    throw usage(`replica ${old} is running: correct the id, or stop that replica first.${hint}`);
  }
  if (added === undefined) {
    const report = await checkAddresses(cluster.probe, members, id, address);
    if (report === null) await checkStarted(cluster.probe, id, address.client, cluster.deadline);
    await addLearner(cluster, id, address);
  } else checkResumable(cluster, old, added, address);
  await changeVoters(cluster, id, [old]);
  await forget(cluster, old);
  return `replica ${id} is a voter; replica ${old} was removed: never start it again`;
};

/** Transfers leadership. */
export const lead = async ({ connection, members }: Operated, id: number): Promise<string> => {
  if (memberAt(members, id).kind !== "voter") throw usage(`replica ${id} cannot lead: it is not a voter`);
  if (leaderIn([...(await connection.status()).values()])?.member !== id) await connection.transferLeadership(id);
  return `replica ${id} leads`;
};
