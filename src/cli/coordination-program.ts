import { type Command, InvalidArgumentError, Option } from "commander";
import { addClusterOptions, exitCodes, positiveOption, timeoutOption } from "./options/cluster-options.ts";
import type { Finish } from "./options/common-options.ts";

const daySeconds = 86_400;

const secondsFrom =
  (min: number) =>
  (text: string): number => {
    const seconds = /^\d*\.?\d+$/.test(text) ? Number(text) : Number.NaN;
    if (seconds >= min && seconds <= daySeconds) return seconds;
    throw new InvalidArgumentError(`It must be a number of seconds from ${min} to ${daySeconds}.`);
  };

const ttlSeconds = secondsFrom(0.5);

const clientCommand = (parent: Command, name: string, summary: string): Command =>
  addClusterOptions(parent.command(name).summary(summary)).addOption(timeoutOption());

const transactionExample = `
Example:
  {
    "if": [{ "key": "owner", "exists": false }],
    "then": [{ "put": "owner", "value": "a" }, { "delete": "draft" }],
    "else": [{ "get": "owner" }]
  }

A condition has "exists", or compares "value", "version", "createRevision",
"modRevision" or "lease" by "is": "=" (default), "!=", "<" or ">". A put takes
"lease"; conditions, get and delete take "prefix": true. Transactions nest.`;

/** Adds `kv txn` and `kv watch`. */
export const addTransactionAndWatch = (kv: Command, finish: Finish): void => {
  clientCommand(kv, "txn", "run a transaction")
    .description("Runs a transaction atomically, and prints its results as JSON.")
    .argument("[FILE]", "the transaction as JSON; - is standard input", "-")
    .addHelpText("after", `${transactionExample}\n${exitCodes('a condition was false, and "else" ran')}`)
    .action(async (file, flags) => finish(await (await import("./commands/store/kv/kv.ts")).txn(file, flags)));
  clientCommand(kv, "watch", "print the changes of a key")
    .description("Prints each change once and in order, one per line, until Ctrl-C. Resumes by itself after failures.")
    .argument("<KEY>")
    .option("--prefix", "watch all keys that begin with KEY")
    .option("--from <REVISION>", "begin at this revision, instead of now", positiveOption)
    .option("--previous", "also print the value before the change")
    .option("--limit <N>", "exit after N changes", positiveOption)
    .action(async (key, flags) => finish(await (await import("./commands/store/kv/watch.ts")).watch(key, flags)));
};

const addLease = (program: Command, finish: Finish): void => {
  const lease = program
    .command("lease")
    .summary("grant, renew and revoke leases, whose keys expire")
    .description("A lease ends unless it is renewed in time. Keys that were put with --lease are then deleted.")
    .addHelpText("after", exitCodes("the lease has ended"));
  const load = () => import("./commands/store/lease.ts");
  const withId = (name: "renew" | "revoke" | "show", summary: string): Command =>
    clientCommand(lease, name, summary)
      .argument("<ID>", "the id of the lease", positiveOption)
      .action(async (id, flags) => finish(await (await load())[name](id, flags)));
  clientCommand(lease, "grant", "create a lease, and print its id")
    .argument("<SECONDS>", "its time to live", ttlSeconds)
    .action(async (seconds, flags) => finish(await (await load()).grant(seconds, flags)));
  withId("renew", "restart the time to live").option("--keep", "keep renewing until Ctrl-C");
  withId("revoke", "end a lease, and delete its keys");
  withId("show", "print the remaining time and the keys");
  clientCommand(lease, "list", "print the ids of all leases").action(async (flags) =>
    finish(await (await load()).list(flags)),
  );
};

const holderText = `
The command gets the fencing token in QUORATE_TOKEN. If the lock is lost or
quorate is ended, the command and its children get SIGTERM, and SIGKILL 5 s
later. To outlast the terminal, start quorate with setsid; nohup is not enough.

Exit codes: that of the command; 64 bad usage, 69 the command cannot be started,
75 the lock was not acquired or was lost, 130 interrupted by Ctrl-C.`;

const addHolders = (program: Command, finish: Finish): void => {
  const holder = (kind: "lock" | "elect", summary: string): Command =>
    clientCommand(program, kind, summary)
      .usage("[options] <NAME> [-- COMMAND...]")
      .argument("<NAME>")
      .argument("[COMMAND...]")
      .option("--ttl <SECONDS>", "how long others wait if this process dies", ttlSeconds, 10)
      .addHelpText("after", holderText)
      .action(async (name, command, flags) =>
        finish(await (await import("./commands/store/lock/lock.ts"))[kind](name, command, flags)),
      );
  holder("lock", "run a command while holding a lock")
    .description("Waits for a lock, and holds it while the command runs. Without a command, holds it until Ctrl-C.")
    .option("--wait <SECONDS>", "give up after this time; with 0, if the lock is taken", secondsFrom(0));
  holder("elect", "take part in a leader election, or observe it")
    .description(
      "Waits until this process leads, and leads while the command runs, or until Ctrl-C. Leadership is a lock with a value that others can read.",
    )
    .option("--value <TEXT>", "what others see of this leader (default: HOST:PID)")
    .addOption(
      new Option("--show", "only print the leader; exit with 1 if there is none").conflicts(["value", "observe"]),
    )
    .addOption(new Option("--observe", "only print the leader, and each new one").conflicts("value"));
};

/** Adds the commands for leases, locks, elections and the history. */
export const addCoordination = (program: Command, finish: Finish): void => {
  addLease(program, finish);
  addHolders(program, finish);
  clientCommand(program, "compact", "discard the history before a revision")
    .description(
      "Discards the changes before a revision. Watches and reads that need them fail; current values stay. The store also compacts by itself.",
    )
    .argument("<REVISION>", "the oldest revision to keep", positiveOption)
    .addHelpText("after", exitCodes())
    .action(async (revision, flags) =>
      finish(await (await import("./commands/store/kv/watch.ts")).compact(revision, flags)),
    );
};
