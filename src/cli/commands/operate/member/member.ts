import type { Command } from "commander";
import { socketConnector } from "../../../../service/client/connection/socket-connector.ts";
import { OperatorError, ServiceConnection } from "../../../../service/client/index.ts";
import { readClusterFile } from "../../../../service/wire/index.ts";
import { CliError, usage } from "../../../../tools/errors/cli-error.ts";
import { exitUnavailable } from "../../../../tools/errors/exit-code.ts";
import { type ClusterFlags, clusterFileOf } from "../../../options/cluster-flags.ts";
import { addClusterOptions, exitCodes, idOption } from "../../../options/cluster-options.ts";
import type { Finish } from "../../../options/common-options.ts";
import { addressOption, secondsOption } from "../../../options/option-values.ts";
import { loginOf } from "../../../options/passwords.ts";
import { print, printJson } from "../../../terminal/terminal.ts";
import { askReplica } from "../ask-replica.ts";
import { add, lead, move, type Operated, promote, remove, replace } from "./member-changes.ts";
import { type Connection, memberLine, membersOf, type Probe } from "./member-list.ts";

interface MemberFlags extends ClusterFlags {
  readonly timeout?: number;
}

const withCluster = async <T>(flags: MemberFlags, use: (cluster: Operated) => Promise<T> | T): Promise<T> => {
  const file = readClusterFile(clusterFileOf(flags));
  const login = await loginOf(flags);
  const deadline = flags.timeout === undefined ? undefined : AbortSignal.timeout(Math.ceil(flags.timeout * 1_000));
  await using connection: Connection = await ServiceConnection.open({
    cluster: file,
    ...login,
    ...(deadline && { signal: deadline }),
  });
  const connector = await socketConnector(file.security, file.cluster);
  const probe: Probe = (id, address) => askReplica(connector, id, address, { kind: "status", id: 1 }, deadline);
  try {
    return await use({ connection, file, members: await membersOf(connection, probe), probe, deadline });
  } catch (error) {
    // Not a temporary failure: a script that retried would make the wrong change once the missing voter is back.
    if (error instanceof OperatorError && error.why === "no majority") throw usage(error.message);
    if (deadline?.aborted !== true || error instanceof CliError) throw error;
    throw new CliError(
      exitUnavailable,
      `the command did not finish within ${flags.timeout} s, and any change that it has requested may still take effect: check with \`quorate status\` that the replicas run, and repeat it`,
    );
  }
};

const list = async (flags: MemberFlags): Promise<number> => {
  const members = await withCluster(flags, (cluster) => cluster.members);
  if (flags.json === true) printJson({ members });
  else print(members.map(memberLine).join(""));
  return 0;
};

const change = async (flags: MemberFlags, make: (cluster: Operated) => Promise<string>): Promise<number> => {
  const text = await withCluster(flags, make);
  if (flags.json === true) printJson({ done: true });
  else print(`${text}\n`);
  return 0;
};

const addAddressOptions = (command: Command): Command =>
  command
    .requiredOption("--peer <HOST:PORT>", "address for the other replicas", addressOption)
    .requiredOption("--client <HOST:PORT>", "address for clients", addressOption);

export const declareMember = (member: Command, finish: Finish): void => {
  member
    .description(
      "Changes the membership, one change at a time. To add a replica, start it with its own configuration file (with joins: true), add it as a learner, and promote it once it has caught up. `quorate setup add` writes its files.",
    )
    .addHelpText("after", exitCodes());
  const subcommand = (name: string, summary: string): Command =>
    addClusterOptions(member.command(name).summary(summary)).option(
      "--timeout <SECONDS>",
      "time limit for the whole command, including the wait for a new voter to catch up",
      secondsOption,
    );
  subcommand("list", "list the members, with their peer and client addresses").action(async (flags) =>
    finish(await list(flags)),
  );
  addAddressOptions(subcommand("add", "add a learner"))
    .argument("<ID>", "an id that no replica has had", idOption)
    .action(async (id, flags) => finish(await change(flags, (cluster) => add(cluster, id, flags))));
  addAddressOptions(subcommand("replace", "replace a replica that is down by a new one"))
    .description(
      "Adds a running replica as a learner. Once it has caught up, makes it a voter and removes the old replica. If the command is interrupted, repeat it.",
    )
    .argument("<OLD>", "the id of the replica that is down", idOption)
    .argument("<NEW>", "an id that no replica has had", idOption)
    .action(async (old, id, flags) => finish(await change(flags, (cluster) => replace(cluster, old, id, flags))));
  addAddressOptions(subcommand("move", "change the addresses of a replica"))
    .argument("<ID>", "the id of the replica", idOption)
    .action(async (id, flags) => finish(await change(flags, (cluster) => move(cluster, id, flags))));
  subcommand("promote", "make a learner a voter")
    .argument("<ID>", "the id of the replica", idOption)
    .action(async (id, flags) => finish(await change(flags, (cluster) => promote(cluster, id))));
  subcommand("remove", "remove a replica")
    .argument("<ID>", "the id of the replica", idOption)
    .action(async (id, flags) => finish(await change(flags, (cluster) => remove(cluster, id))));
  subcommand("lead", "transfer leadership")
    .argument("<ID>", "the voter that shall lead", idOption)
    .action(async (id, flags) => finish(await change(flags, (cluster) => lead(cluster, id))));
};
