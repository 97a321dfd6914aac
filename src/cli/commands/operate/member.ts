import type { Command } from "commander";
import { leaderIn, OperatorError, ServiceConnection } from "../../../service/client/index.ts";
import { type ReplicaReport, readClusterFile, setClusterMember } from "../../../service/wire/index.ts";
import { usage } from "../../../tools/errors/cli-error.ts";
import { type ClusterFlags, clusterFileOf } from "../../options/cluster-flags.ts";
import { addClusterOptions, exitCodes, idOption } from "../../options/cluster-options.ts";
import type { Finish } from "../../options/common-options.ts";
import { addressOption } from "../../options/option-values.ts";
import { loginOf } from "../../options/passwords.ts";
import { complain, print, printJson } from "../../terminal/terminal.ts";

type Connection = ServiceConnection<unknown, unknown, unknown, unknown>;

const withConnection = async (flags: ClusterFlags, use: (connection: Connection) => Promise<void>): Promise<number> => {
  await using connection: Connection = await ServiceConnection.open({
    cluster: clusterFileOf(flags),
    ...(await loginOf(flags)),
  });
  await use(connection);
  return 0;
};

/** The status of the leader, or of another replica if there is no leader. */
const reportOf = async (connection: Connection): Promise<ReplicaReport> => {
  const reports = [...(await connection.status()).values()].filter((report) => report !== null);
  const leader = leaderIn(reports) ?? reports[0];
  if (leader === undefined) throw usage("no replica responds");
  return leader;
};

const say = (flags: ClusterFlags, text: string): void => {
  if (flags.json === true) printJson({ done: true });
  else print(`${text}\n`);
};

interface Member {
  readonly id: number;
  readonly kind: "voter" | "learner" | "leaving";
}

const membersOf = async (connection: Connection): Promise<readonly Member[]> => {
  const { voters, votersOutgoing, learners } = (await reportOf(connection)).configuration;
  return [...new Set([...voters, ...votersOutgoing, ...learners])]
    .sort((one, other) => one - other)
    .map((id) => ({ id, kind: voters.includes(id) ? "voter" : learners.includes(id) ? "learner" : "leaving" }));
};

/**
 * A member of the cluster.
 *
 * @throws CliError if there is no such member.
 */
const memberAt = async (connection: Connection, id: number): Promise<Member> => {
  const members = await membersOf(connection);
  const found = members.find((member) => member.id === id);
  if (found === undefined)
    throw usage(`there is no replica ${id}; the members are ${members.map((member) => member.id).join(", ")}`);
  return found;
};

export const list = (flags: ClusterFlags): Promise<number> =>
  withConnection(flags, async (connection) => {
    const members = await membersOf(connection);
    if (flags.json === true) printJson({ members });
    else for (const { id, kind } of members) print(`${id}\t${kind}\n`);
  });

/** Updates the cluster file, so that new clients can reach the member if it becomes the leader. */
const tellClients = (flags: ClusterFlags, id: number, client: string | null): void => {
  const file = clusterFileOf(flags);
  try {
    setClusterMember(file, id, client);
  } catch (error) {
    // Only warn, because the change to the cluster itself has already succeeded.
    complain(`quorate: done, but ${file} cannot be written (${(error as Error).message}): update its members by hand.`);
  }
};

/**
 * `quorate member add ID --peer HOST:PORT --client HOST:PORT`: adds a learner, which receives the log but has no vote.
 */
const add = (id: number, flags: ClusterFlags & { readonly peer: string; readonly client: string }): Promise<number> =>
  withConnection(flags, async (connection) => {
    // Refuse an existing member: adding it again would change its address, and demote a voter to a learner.
    if ((await membersOf(connection)).some((member) => member.id === id))
      throw usage(`replica ${id} is already a member: give a new replica an id that was never used`);
    await connection.setAddress(id, { peer: flags.peer, client: flags.client });
    await connection.changeMembers({ learners: [id] });
    tellClients(flags, id, flags.client);
    say(flags, `replica ${id} is a learner; promote it when it has caught up`);
  });

/** `quorate member move ID --peer HOST:PORT --client HOST:PORT`: changes the addresses of a member. */
const move = (id: number, flags: ClusterFlags & { readonly peer: string; readonly client: string }): Promise<number> =>
  withConnection(flags, async (connection) => {
    await memberAt(connection, id);
    await connection.setAddress(id, { peer: flags.peer, client: flags.client });
    tellClients(flags, id, flags.client);
    say(
      flags,
      `replica ${id} is now at ${flags.peer}, for clients at ${flags.client}; change its configuration file too`,
    );
  });

/**
 * Explains why a learner lags. If the leader refuses it or its disk is too small, it never catches up, and a retry does
 * not help.
 */
const explainLag = async (connection: Connection, id: number, error: unknown): Promise<unknown> => {
  if (!(error instanceof OperatorError) || error.why !== "lags") return error;
  if ((await connection.status()).get(id)?.behindForSpace === true)
    return usage(
      `replica ${id} cannot catch up: its disk has no space for what the leader sends. Free or enlarge its volume, and then promote it again`,
    );
  const { member, unlinked = [] } = await reportOf(connection);
  const refused = unlinked.find((one) => one.id === id);
  if (refused === undefined) return error;
  return usage(
    `replica ${id} cannot catch up: it has no connection to the leader, replica ${member}: ${refused.why}. If its disk is new, remove it and add it with an id that was never used`,
  );
};

/** `quorate member promote ID`: a learner becomes a voter. */
const promote = (id: number, flags: ClusterFlags): Promise<number> =>
  withConnection(flags, async (connection) => {
    await memberAt(connection, id);
    try {
      await connection.changeMembers({ voters: [id] });
    } catch (error) {
      throw await explainLag(connection, id, error);
    }
    say(flags, `replica ${id} is a voter`);
  });

const remove = (id: number, flags: ClusterFlags): Promise<number> =>
  withConnection(flags, async (connection) => {
    // After an interrupted removal, the replica may have left the cluster but still be in the cluster file. In that
    // case, complete the removal.
    if (!readClusterFile(clusterFileOf(flags)).members.some((member) => member.id === id))
      await memberAt(connection, id);
    await connection.changeMembers({ removed: [id] });
    await connection.setAddress(id, null);
    tellClients(flags, id, null);
    say(flags, `replica ${id} was removed: stop it, and never start it again`);
  });

/** `quorate member lead ID`: transfers leadership. */
const lead = (id: number, flags: ClusterFlags): Promise<number> =>
  withConnection(flags, async (connection) => {
    const { kind } = await memberAt(connection, id);
    if (kind !== "voter") throw usage(`replica ${id} cannot lead: it is not a voter`);
    if (leaderIn([...(await connection.status()).values()])?.member !== id) await connection.transferLeadership(id);
    say(flags, `replica ${id} leads`);
  });

export const declareMember = (member: Command, finish: Finish): void => {
  member
    .description(
      "Changes the membership, one change at a time. To add a replica, start it with its own configuration file (with joins: true), add it as a learner, and promote it once it has caught up.",
    )
    .addHelpText("after", exitCodes());
  addClusterOptions(member.command("list").summary("list the members")).action(async (flags) =>
    finish(await list(flags)),
  );
  addClusterOptions(
    member.command("add").summary("add a learner").argument("<ID>", "an id that no replica has had", idOption),
  )
    .requiredOption("--peer <HOST:PORT>", "address for the other replicas", addressOption)
    .requiredOption("--client <HOST:PORT>", "address for clients", addressOption)
    .action(async (id, flags) => finish(await add(id, flags)));
  addClusterOptions(
    member
      .command("move")
      .summary("change the addresses of a replica")
      .argument("<ID>", "the id of the replica", idOption),
  )
    .requiredOption("--peer <HOST:PORT>", "address for the other replicas", addressOption)
    .requiredOption("--client <HOST:PORT>", "address for clients", addressOption)
    .action(async (id, flags) => finish(await move(id, flags)));
  addClusterOptions(
    member.command("promote").summary("make a learner a voter").argument("<ID>", "the id of the replica", idOption),
  ).action(async (id, flags) => finish(await promote(id, flags)));
  addClusterOptions(
    member.command("remove").summary("remove a replica").argument("<ID>", "the id of the replica", idOption),
  ).action(async (id, flags) => finish(await remove(id, flags)));
  addClusterOptions(
    member.command("lead").summary("transfer leadership").argument("<ID>", "the voter that shall lead", idOption),
  ).action(async (id, flags) => finish(await lead(id, flags)));
};
