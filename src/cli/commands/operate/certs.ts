import { existsSync } from "node:fs";
import { join } from "node:path";
import { type Command, Option } from "commander";
import { issueCertificates } from "../../../service/host/index.ts";
import { clusterNameRule, isClusterName } from "../../../service/host/tls/member-name.ts";
import { usage } from "../../../tools/errors/cli-error.ts";
import { wrapText } from "../../../tools/reports/text/terminal-text.ts";
import { exitCodes, idOption } from "../../options/cluster-options.ts";
import type { Finish } from "../../options/common-options.ts";
import { hostOption, list, wholeNumber } from "../../options/option-values.ts";
import { complain, print, printJson, terminalOf } from "../../terminal/terminal.ts";

/** Options of `quorate certs`. */
export interface CertsFlags {
  readonly cluster: string;
  readonly members: readonly number[];
  readonly clients: readonly string[];
  readonly hosts?: readonly string[];
  readonly days: number;
  readonly json?: boolean;
}

/** A new cluster needs a name that is valid in certificates. An existing one keeps its name, with a warning. */
const checkName = (cluster: string, directory: string): void => {
  if (isClusterName(cluster)) return;
  const name = JSON.stringify(cluster);
  if (!existsSync(join(directory, "authority.crt")))
    throw usage(`${name} is not a valid cluster name: use ${clusterNameRule}`);
  complain(
    `quorate: strict TLS clients reject the certificates of cluster ${name}: a valid name has ${clusterNameRule}.`,
  );
};

/** `quorate certs DIR`: creates a local CA, and a certificate for each replica and client. */
export const certs = async (
  directory: string,
  { cluster, members, clients, hosts, days, json }: CertsFlags,
): Promise<number> => {
  checkName(cluster, directory);
  const issued = await issueCertificates({
    directory,
    cluster,
    members,
    clients,
    days,
    ...(hosts === undefined ? {} : { hosts }),
  });
  const files = [...issued.members.values(), ...issued.clients.values()];
  if (json === true)
    printJson({
      authority: issued.authorityFile,
      certificates: files.map(({ certificateFile, keyFile }) => ({ certificateFile, keyFile })),
    });
  else {
    for (const { certificateFile, keyFile } of files) print(`${certificateFile}\n${keyFile}\n`);
    const advice = `Give each replica and client its own key pair and ${issued.authorityFile}. Anyone who can read ${issued.authorityKeyFile} can create members, so keep it elsewhere.`;
    print(`\n${wrapText(advice, terminalOf().width)}\n`);
  }
  return 0;
};

export const declareCerts = (command: Command, finish: Finish): void => {
  command
    .description(
      "Creates a local certificate authority, if the folder has none, and a certificate for each replica and client. A certificate names cluster and member; both are verified on every connection.",
    )
    .argument("<DIR>", "the folder for the files")
    .requiredOption("--cluster <NAME>", "the name of the cluster: letters, digits, dots and hyphens")
    .addOption(
      new Option("--members <IDS>", "ids of replicas, comma-separated").argParser(list(idOption)).default([0, 1, 2]),
    )
    .addOption(
      new Option("--clients <NAMES>", "names of clients, comma-separated").argParser(list(String)).default(["client"]),
    )
    .addOption(
      new Option(
        "--hosts <HOSTS>",
        "host names and addresses of the replicas, comma-separated, for tools that verify them (default: those of the replaced certificate, else this machine)",
      ).argParser(list(hostOption)),
    )
    .addOption(
      new Option("--days <N>", "validity in days; a new CA is valid ten times as long")
        .argParser(wholeNumber(1, 3_650))
        .default(365),
    )
    .option("--json", "print JSON")
    .addHelpText("after", exitCodes())
    .action(async (folder, flags) => finish(await certs(folder, flags)));
};
