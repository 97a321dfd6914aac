import { type Command, Option } from "commander";
import { addClusterOptions, exitCodes, idOption, timeoutOption } from "../../../options/cluster-options.ts";
import type { Finish } from "../../../options/common-options.ts";
import { wholeNumber } from "../../../options/option-values.ts";
import { revisionOption } from "../../../options/restore-floor.ts";
import { print, printJson } from "../../../terminal/terminal.ts";
import { addReplicaOptions } from "../replica-files.ts";
import { restore } from "./restore.ts";
import { save } from "./save.ts";
import { readingSnapshot, snapshotJson, snapshotText } from "./snapshot-file.ts";

/** `quorate snapshot verify FILE`. */
const verify = async (path: string, { json }: { readonly json?: boolean }): Promise<number> => {
  const verified = await readingSnapshot(path, "verifying", (reader) => reader.end());
  if (json === true) printJson(snapshotJson(path, verified));
  else print(`${path} is intact\n${snapshotText(verified)}`);
  return 0;
};

const etcdOption = (name: string, value: string, description: string): Option =>
  new Option(`--${name} <${value}>`, description).env(`ETCDCTL_${name.toUpperCase()}`);

const addEtcdOptions = (command: Command): Command =>
  command
    .addOption(etcdOption("endpoints", "URLS", "the addresses of etcd, separated by commas").makeOptionMandatory())
    .addOption(etcdOption("cacert", "FILE", "the authority of etcd's certificates"))
    .addOption(etcdOption("cert", "FILE", "a client certificate"))
    .addOption(etcdOption("key", "FILE", "the key of that certificate"))
    .addOption(etcdOption("user", "NAME[:PASSWORD]", "a user with the role root"))
    .addOption(etcdOption("password", "PASSWORD", "the password of that user"))
    .option("--no-users", "copy no users and roles: the new cluster serves every client, even if etcd does not")
    .addOption(timeoutOption())
    .option("--json", "print JSON");

export const declareSnapshot = (command: Command, finish: Finish): void => {
  command.description("Backs up and restores the whole state of a cluster: the store, or a custom state machine.");
  const subcommand = (name: string, summary: string, description: string): Command =>
    command
      .command(name)
      .summary(summary)
      .description(description)
      .argument("<FILE>")
      .addHelpText("after", exitCodes());
  addClusterOptions(
    subcommand(
      "save",
      "save the state of a running cluster in a file",
      "Saves the state while the cluster keeps running. It includes every write that was acknowledged before. The file appears under its name once it is complete and verified. With - as FILE, writes to the standard output. With --keep, FILE is a folder: the command adds a file that is named after the cluster and the time, verifies it, and then deletes this cluster's oldest backups there.",
    ),
  )
    .option("--serializable", "save what one replica has, also without a majority; it may be stale")
    .addOption(
      new Option("--keep <N>", "save into the folder FILE, and keep the newest N backups")
        .argParser(wholeNumber(1, 100_000))
        .conflicts("serializable"),
    )
    .option("--member <ID>", "ask only this replica", idOption)
    .addOption(timeoutOption())
    .action(async (file, flags) => finish(await save(file, flags)));
  addEtcdOptions(
    subcommand(
      "from-etcd",
      "copy the keys, leases and users of a running etcd into a file",
      "Copies all keys of etcd at one revision, with their revisions, versions and leases, and its users and roles. `quorate snapshot restore` makes a cluster from the file, which keeps the leases and continues just above that revision. Only the user of --user keeps its password. Earlier revisions are not copied.",
    ),
  ).action(async (file, flags) => {
    // Only this command needs HTTP/2 and protobuf.
    const { fromEtcd } = await import("./from-etcd/from-etcd.ts");
    finish(await fromEtcd(file, flags));
  });
  subcommand(
    "verify",
    "check that a snapshot file is intact, and describe it",
    "Reads the whole file and verifies its checksums. Exits with 64 if it is damaged or truncated.",
  )
    .option("--json", "print JSON")
    .action(async (file, flags) => finish(await verify(file, flags)));
  addReplicaOptions(
    subcommand(
      "restore",
      "make the data directory of a replica from a snapshot file",
      "Fills the empty data directory of a stopped replica. Run it for every replica, with the same file, and with the id that the first one prints. The members in their configuration files then form a new cluster, which raises its revisions and ends all leases and watches, so that clients can keep running. If it is interrupted, repeat it.",
    ),
  )
    .addOption(
      new Option("--directory <DIR>", "fill this directory instead, while the replica still runs").conflicts("data"),
    )
    .option("--machine <FILE>", "the module of a custom state machine, if the configuration names none")
    .option("--id <ID>", "the id that the restore of the first replica has printed")
    .addOption(revisionOption())
    .option("--json", "print JSON")
    .action(async (file, flags) => finish(await restore(file, flags)));
};
