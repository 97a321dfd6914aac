import { type Command, Option } from "commander";
import { usage } from "../runners/cli-error.ts";
import { addCoordination, addTransactionAndWatch } from "./coordination-program.ts";
import { addClusterOptions, exitCodes, positiveOption, timeoutOption } from "./options/cluster-options.ts";
import type { Finish } from "./options/common-options.ts";
import { dataDefault } from "./options/data-default.ts";
import { addressOption, hostOption, list, wholeNumber } from "./options/option-values.ts";

const memberMax = 1_000;
const idOption = wholeNumber(0, memberMax);

const addUp = (program: Command, finish: Finish): void => {
  program
    .command("up")
    .summary("start a local cluster, with durable storage and mutual TLS")
    .description(
      "Starts a cluster on this machine, one process per replica, and stops it on Ctrl-C. The first start creates the directory with certificates and ports; later starts reuse it. If the cluster is already running, prints its members.",
    )
    .addOption(
      new Option("--replicas <N>", "number of replicas of a new cluster: 1, 3 or 5 (3); with PBFT 4 or 7 (4)").choices([
        "1",
        "3",
        "4",
        "5",
        "7",
      ]),
    )
    .addOption(
      new Option(
        "--consensus <PROTOCOL>",
        "how the replicas of a new cluster agree (raft); pbft tolerates replicas that lie, one of 4 or two of 7",
      ).choices(["raft", "pbft"]),
    )
    .addOption(new Option("--data <DIR>", "the data directory of the cluster").default(dataDefault))
    .option("--machine <FILE>", "your own state machine, exported by FILE, instead of the key-value store")
    .option("--restart", "restart a replica that exits")
    .option("--studio", "also serve the studio, as `quorate studio` does")
    .option("--json", "print JSON once the cluster has a leader")
    .addHelpText("after", exitCodes())
    .action(async (flags) =>
      finish(
        await (await import("./commands/operate/up.ts")).up({
          ...flags,
          ...(flags.replicas === undefined ? {} : { replicas: Number(flags.replicas) }),
        }),
      ),
    );
};

const addServe = (program: Command, finish: Finish): void => {
  program
    .command("serve")
    .summary("run one replica of a cluster")
    .description(
      "Runs one replica until SIGTERM or SIGINT, which stop it cleanly. SIGHUP reloads the certificates; they are also reloaded when their files change.",
    )
    .requiredOption("--config <FILE>", "the configuration file of the replica, such as `quorate up` creates")
    .option("--stop-on-stdin-end", "stop when standard input closes; for programs that start replicas")
    .option("--found", "bootstrap a new cluster without waiting for all voters; only once, on one replica")
    .addHelpText("after", exitCodes())
    .action(async (flags) => finish(await (await import("./commands/operate/serve.ts")).serve(flags)));
};

const revisionOption = (): Option =>
  new Option(
    "--revision <N>",
    "continue at this revision, not at the time in microseconds; it must exceed all that clients have seen",
  ).argParser(positiveOption);

const addMarkRestored = (program: Command, finish: Finish): void => {
  program
    .command("mark-restored")
    .summary("prepare data directories that were copied back")
    .description(
      "Run this for every replica after its directory was restored from a copy, before any replica starts. The cluster then raises its revisions and ends all leases and watches, so that running clients cannot mistake new numbers for old ones.",
    )
    .option("--config <FILE>", "the configuration file of a replica")
    .addOption(new Option("--data <DIR>", "all replicas in a directory of `quorate up`").conflicts("config"))
    .addOption(revisionOption())
    .option("--json", "print JSON")
    .addHelpText("after", exitCodes())
    .action(async (flags) =>
      finish(await (await import("./commands/operate/mark-restored.ts")).markRestoredReplicas(flags)),
    );
};

const addRecover = (program: Command, finish: Finish): void => {
  program
    .command("recover")
    .summary("continue with the only replica that is left of a cluster")
    .description(
      "For a cluster that has lost the disks of a majority for good. Makes the replica of FILE the only member, with the data on its disk, then exits. Acknowledged writes may be missing, so it raises the revisions and ends all leases and watches. Stop all replicas first, and never start the others again.",
    )
    .requiredOption("--config <FILE>", "the configuration file of the replica with the most data")
    .addOption(revisionOption())
    .option("--json", "print JSON")
    .addHelpText("after", exitCodes())
    .action(async (flags) => finish(await (await import("./commands/operate/recover.ts")).recover(flags)));
};

const addKeyValue = (program: Command, finish: Finish): void => {
  const kv = program
    .command("kv")
    .summary("read and write keys of a cluster")
    .description("Reads and writes keys. Each write takes effect at most once. Reads are linearizable by default.")
    .addHelpText(
      "after",
      `${exitCodes("the key does not exist or has another value")}\n\nExample: quorate kv put greeting hello`,
    );
  const load = () => import("./commands/store/kv/kv.ts");
  addClusterOptions(kv.command("put").summary("set a key").argument("<KEY>").argument("[VALUE]"))
    .option("--file <FILE>", "read the value from a file; - is standard input")
    .option("--lease <ID>", "delete the key when this lease ends", positiveOption)
    .addOption(timeoutOption())
    .action(async (key, value, flags) => finish(await (await load()).put(key, value, flags)));
  addClusterOptions(kv.command("get").summary("print the value of a key").argument("<KEY>"))
    .option("--serializable", "read from one replica only; the result may be stale")
    .option("--prefix", "list all keys that begin with KEY, with their values")
    .addOption(new Option("--limit <N>", "list at most N keys").argParser(wholeNumber(1, 1e9)))
    .option("--revision <N>", "read the store as it was at this revision", positiveOption)
    .option("--raw", "print only the bytes of the value, without a newline")
    .option("--out <FILE>", "write the bytes of the value to a file")
    .addOption(timeoutOption())
    .action(async (key, flags) => finish(await (await load()).get(key, flags)));
  addClusterOptions(kv.command("del").summary("delete a key").argument("<KEY>"))
    .option("--prefix", "delete all keys that begin with KEY")
    .addOption(timeoutOption())
    .action(async (key, flags) => finish(await (await load()).del(key, flags)));
  addClusterOptions(
    kv
      .command("cas")
      .summary("set a key if it has the expected value")
      .argument("<KEY>")
      .argument("<EXPECTED>", "the expected value; leave it out with --absent")
      .argument("[NEW]"),
  )
    .option("--absent", "only if the key does not exist: quorate kv cas KEY NEW --absent")
    .addOption(timeoutOption())
    .action(async (key, expected, value, flags) => {
      const { cas } = await load();
      const isAbsent = flags.absent === true;
      if (isAbsent === (value !== undefined))
        throw usage(
          isAbsent
            ? "--absent takes no expected value: quorate kv cas KEY NEW --absent"
            : "the new value is missing: quorate kv cas KEY EXPECTED NEW, or KEY NEW --absent if the key must not exist",
        );
      finish(await cas(key, isAbsent ? null : expected, isAbsent ? expected : value, flags));
    });
  addTransactionAndWatch(kv, finish);
  addBackups(kv, finish);
};

const addBackups = (kv: Command, finish: Finish): void => {
  const load = () => import("./commands/store/kv/backup.ts");
  addClusterOptions(
    kv
      .command("export")
      .summary("export all keys at one revision")
      .description(
        "Writes all keys and values of one revision as JSON lines, while the cluster keeps running. The last line has a checksum, which `quorate kv import` verifies.",
      ),
  )
    .option("--prefix <PREFIX>", "only keys that begin with PREFIX")
    .option("--out <FILE>", "write to a file, which appears under its name once it is complete")
    .option("--serializable", "read from one replica only; the result may be stale")
    .addOption(timeoutOption())
    .action(async (flags) => finish(await (await load()).exportKeys(flags)));
  addClusterOptions(
    kv
      .command("import")
      .summary("import the keys of an export")
      .description(
        "Verifies the whole file, then writes its keys. If the cluster is new, and takes the place of the exported one, its revisions are raised, and all its leases and watches end. If an import is interrupted, repeat it with --overwrite, and in such a cluster with --restore too.",
      )
      .argument("<FILE>"),
  )
    .option("--overwrite", "import into a store that has keys: keys in the file are replaced, others stay")
    .option("--restore", "raise the revisions and end leases and watches in any case")
    .option("--no-restore", "only write the keys")
    .addOption(revisionOption())
    .addOption(timeoutOption())
    .action(async (file, flags) => finish(await (await load()).importKeys(file, flags)));
};

const addStatus = (program: Command, finish: Finish): void => {
  addClusterOptions(
    program
      .command("status")
      .summary("show the leader and the state of each replica")
      .description(
        "Shows the leader, the progress of each replica, and the hash of its state. Hashes are comparable only at the same log index, so the command waits briefly until the replicas have reached the same one.",
      ),
  )
    .option("--strict", "also exit with 75 if a replica is unreachable or its disk is nearly full")
    .addHelpText("after", exitCodes("the states of replicas differ"))
    .action(async (flags) => finish(await (await import("./commands/operate/status.ts")).status(flags)));
};

const addMember = (program: Command, finish: Finish): void => {
  const member = program
    .command("member")
    .summary("list, add, move, promote or remove replicas, or transfer leadership")
    .description(
      "Changes the membership, one change at a time. To add a replica, add it as a learner, start it with its own configuration file (with joins: true), and promote it once it has caught up.",
    )
    .addHelpText("after", exitCodes());
  const load = () => import("./commands/operate/member.ts");
  addClusterOptions(member.command("list").summary("list the members")).action(async (flags) =>
    finish(await (await load()).list(flags)),
  );
  addClusterOptions(
    member.command("add").summary("add a learner").argument("<ID>", "an id that no replica has had", idOption),
  )
    .requiredOption("--peer <HOST:PORT>", "address for the other replicas", addressOption)
    .requiredOption("--client <HOST:PORT>", "address for clients", addressOption)
    .action(async (id, flags) => finish(await (await load()).add(id, flags)));
  addClusterOptions(
    member
      .command("move")
      .summary("change the addresses of a replica")
      .argument("<ID>", "the id of the replica", idOption),
  )
    .requiredOption("--peer <HOST:PORT>", "address for the other replicas", addressOption)
    .requiredOption("--client <HOST:PORT>", "address for clients", addressOption)
    .action(async (id, flags) => finish(await (await load()).move(id, flags)));
  addClusterOptions(
    member.command("promote").summary("make a learner a voter").argument("<ID>", "the id of the replica", idOption),
  ).action(async (id, flags) => finish(await (await load()).promote(id, flags)));
  addClusterOptions(
    member.command("remove").summary("remove a replica").argument("<ID>", "the id of the replica", idOption),
  ).action(async (id, flags) => finish(await (await load()).remove(id, flags)));
  addClusterOptions(
    member.command("lead").summary("transfer leadership").argument("<ID>", "the voter that shall lead", idOption),
  ).action(async (id, flags) => finish(await (await load()).lead(id, flags)));
};

const addCerts = (program: Command, finish: Finish): void => {
  program
    .command("certs")
    .summary("create a local CA and certificates for replicas and clients")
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
    .action(async (folder, flags) => finish(await (await import("./commands/operate/certs.ts")).certs(folder, flags)));
};

const addLog = (program: Command, finish: Finish): void => {
  const log = program.command("log").summary("inspect the log of a replica");
  log
    .command("dump")
    .summary("print the log of a replica")
    .description(
      "Prints segments, batches and writes of a replica's log, oldest first, and reports damage with its position. The log is not changed. Values may be confidential: they are printed only with --values.",
    )
    .argument("<PATH>", "the data directory of a replica, or its configuration file")
    .option("--values", "print records and entries, not only their length")
    .option("--json", "print JSON lines")
    .addHelpText("after", exitCodes())
    .action(async (path, flags) => finish(await (await import("./commands/operate/log-dump.ts")).logDump(path, flags)));
};

/** Adds the commands that run a cluster or connect to one. */
export const addClusterCommands = (program: Command, finish: Finish): void => {
  for (const add of [
    addUp,
    addServe,
    addRecover,
    addMarkRestored,
    addKeyValue,
    addCoordination,
    addStatus,
    addMember,
    addLog,
    addCerts,
  ])
    add(program, finish);
};
