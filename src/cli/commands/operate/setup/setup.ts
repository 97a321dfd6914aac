import type { Command } from "commander";
import { shellWord } from "../../../../service/host/shell-word.ts";
import { isLoopback } from "../../../../service/server/config/etcd-configuration.ts";
import { wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { exitCodes } from "../../../options/cluster-options.ts";
import type { Finish } from "../../../options/common-options.ts";
import { print, printJson, terminalOf } from "../../../terminal/terminal.ts";
import { startCommandOf } from "../start-command.ts";
import { type Renewed, renewSetup } from "./renew-setup.ts";
import { certificatesOf, clusterFileIn, replicaFileIn } from "./setup-folder.ts";
import { addHost, createSetup, updateSetup, type Written } from "./setup-hosts.ts";

interface SetupFlags {
  readonly etcd?: boolean;
  readonly json?: boolean;
}

const paragraph = (text: string, ...commands: readonly string[]): string =>
  `\n${wrapText(text, terminalOf().width)}\n${commands.map((line) => `  ${line}\n`).join("")}`;

const report = (written: Written | Renewed, { json }: SetupFlags, advice: string): number => {
  const { cluster, hosts, clients } = written;
  if (json === true) printJson({ cluster, hosts, clients });
  else {
    const lines = [
      ...hosts.map(({ id, folder }) => `${`replica ${id}`.padEnd(10)}  ${folder}\n`),
      ...clients.map((folder) => `${"client".padEnd(10)}  ${folder}\n`),
    ];
    print(`${lines.join("")}${advice}`);
  }
  return 0;
};

const startAdvice = ({ hosts }: Written): string => {
  if (hosts.every(({ host }) => isLoopback(host)))
    return paragraph("To start a replica:", ...hosts.map(({ folder }) => startCommandOf(replicaFileIn(folder))));
  return paragraph(
    "Copy a replica's folder to /etc/quorate on its machine, and start its quorate.service: see docs/store/operations.md.",
  );
};

const clusterOption = (directory: string): string => `--cluster ${shellWord(clusterFileIn(directory))}`;

const create = async (directory: string, hosts: readonly string[], flags: SetupFlags): Promise<number> => {
  const written = await createSetup(directory, hosts, flags.etcd === true);
  const check = paragraph("Once all replicas run:", `npx quorate status ${clusterOption(directory)}`);
  const key = paragraph(`${certificatesOf(directory)} has the key that creates members: keep it off the replicas.`);
  return report(written, flags, `${startAdvice(written)}${check}${key}`);
};

const add = async (directory: string, host: string, flags: SetupFlags): Promise<number> => {
  const { replaced, ...written } = await addHost(directory, host);
  const { id, peer, client } = written.hosts[0]!;
  const words = [
    `npx quorate member replace ${replaced ?? "OLD"} ${id} ${clusterOption(directory)}`,
    `--peer ${shellWord(peer)} --client ${shellWord(client)}`,
  ];
  // The shells of Windows do not agree on how to continue a line.
  const command = words.join(process.platform === "win32" ? " " : " \\\n    ");
  const join = paragraph(
    `Once it runs, let it replace ${replaced === undefined ? "the lost replica OLD" : `replica ${replaced}`}:`,
    command,
  );
  const grow = paragraph(
    `To grow the cluster instead, run \`member add ${id}\` with these options, and then \`member promote ${id}\`.`,
  );
  return report(written, flags, `${startAdvice(written)}${join}${replaced === undefined ? grow : ""}`);
};

const update = async (directory: string, flags: SetupFlags): Promise<number> =>
  report(
    await updateSetup(directory),
    flags,
    paragraph("These folders are up to date. Their copies on the machines are unchanged."),
  );

const renew = async (directory: string, flags: SetupFlags): Promise<number> =>
  report(
    await renewSetup(directory),
    flags,
    paragraph("These folders have new certificates. Copy them to their machines: see docs/store/operations.md."),
  );

export const declareSetup = (command: Command, finish: Finish): void => {
  command
    .description("Writes a folder for each machine and client of a cluster. It connects to no machine.")
    .addHelpText("after", exitCodes());
  const subcommand = (name: string, summary: string, description: string, folder: string): Command =>
    command
      .command(name)
      .summary(summary)
      .description(description)
      .argument("<DIR>", folder)
      .option("--json", "print JSON");
  subcommand(
    "create",
    "write the files of a new cluster",
    "Creates a certificate authority, a cluster file, and for each host a folder with a replica's configuration, certificate and systemd unit. The replicas use port 7600 for each other, 7700 for clients, and 7800 for metrics. For a try on one machine, give 127.0.0.2 127.0.0.3 127.0.0.4.",
    "a new folder, whose name becomes that of the cluster",
  )
    .argument("<HOST...>", "the names or IP addresses of 1, 3 or 5 machines")
    .option("--etcd", "also serve etcd's v3 API, on port 2379")
    .action(async (directory, hosts, flags) => finish(await create(directory, hosts, flags)));
  subcommand(
    "add",
    "write the folder of a replica that joins",
    "Writes the folder for one more host, with an unused id and the settings of the other replicas. Prints the `quorate member` command that makes the replica a member.",
    "the folder of `quorate setup create`",
  )
    .argument("<HOST>", "the name or IP address of the machine")
    .action(async (directory, host, flags) => finish(await add(directory, host, flags)));
  subcommand(
    "update",
    "bring the members and certificates in the folders up to date",
    "Copies the current certificates into the folders of the members and clients, and writes the members of DIR/cluster.json into their files, as a restore needs them. Other settings of the replicas are kept. A client with a new certificate gets a folder.",
    "the folder of `quorate setup create`",
  ).action(async (directory, flags) => finish(await update(directory, flags)));
  subcommand(
    "renew",
    "renew the certificates of all replicas and clients",
    "Issues a new key and a certificate for 365 days to each replica in DIR/hosts and to each client, and copies them into the folders. It needs no running cluster, so it also works once the old certificates have expired.",
    "the folder of `quorate setup create`",
  ).action(async (directory, flags) => finish(await renew(directory, flags)));
};
