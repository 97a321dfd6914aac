import { createReadStream } from "node:fs";
import { type Command, Option } from "commander";
import { counted } from "../../../../model/text/numbers.ts";
import type { Output } from "../../../../service/client/backup/export-backup.ts";
import type { Entry, KeyValueClient } from "../../../../service/client/index.ts";
import { entryJson } from "../../../../service/client/kv/entry-json.ts";
import { bytesOf } from "../../../../service/client/kv/latin1-bytes.ts";
import { streamRange } from "../../../../service/client/kv/range-stream.ts";
import { keyValueLimits } from "../../../../service/store/index.ts";
import { prefixKeys } from "../../../../service/store/kv/prefix-keys.ts";
import { JsonFields } from "../../../../service/wire/json-fields.ts";
import { parseJsonFile } from "../../../../service/wire/json-file.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";
import {
  addClusterOptions,
  clientCommand,
  exitCodes,
  positiveOption,
  timeoutOption,
} from "../../../options/cluster-options.ts";
import type { Finish } from "../../../options/common-options.ts";
import { standardOutput, writeNewFile } from "../../../options/new-file.ts";
import { wholeNumber } from "../../../options/option-values.ts";
import { complain, print, printJson } from "../../../terminal/terminal.ts";
import { exitNot, type KeyValueFlags, withClient } from "../with-client.ts";
import { declareBackups } from "./backup.ts";
import { transactionAt } from "./transaction-file.ts";
import { declareWatch } from "./watch.ts";

/** Options of `quorate kv put`. */
export interface PutFlags extends KeyValueFlags {
  readonly lease?: number;
  readonly file?: string;
}

/** Options of `quorate kv get`. */
export interface GetFlags extends KeyValueFlags {
  readonly revision?: number;
  readonly keysOnly?: boolean;
  readonly count?: boolean;
  readonly raw?: boolean;
  readonly out?: string;
}

const consistencyOf = ({ serializable }: KeyValueFlags): "serializable" | "linearizable" =>
  serializable === true ? "serializable" : "linearizable";

const printEntry = ({ value }: Entry): void => {
  process.stdout.write(value);
  print("\n");
};

/** Reading a value from a file stops at this size, which is more than any value may have. */
const fileBytesMax = 4 * 1024 * 1024;

const bytesOfFile = async (path: string): Promise<Uint8Array> => {
  const pieces: Buffer[] = [];
  let bytes = 0;
  try {
    for await (const piece of path === "-" ? process.stdin : createReadStream(path)) {
      pieces.push(piece);
      bytes += piece.length;
      if (bytes > fileBytesMax) break;
    }
  } catch (error) {
    throw usage(`${path} cannot be read: ${(error as Error).message}`);
  }
  if (bytes > fileBytesMax)
    throw usage(
      `${path} is too large: a value has at most ${keyValueLimits.valueBytesMax} bytes, and a transaction file ${fileBytesMax}`,
    );
  return Buffer.concat(pieces);
};

/** `quorate kv put KEY VALUE`, or with a file instead of the value. */
export const put = async (key: string, value: string | undefined, flags: PutFlags): Promise<number> => {
  if ((value === undefined) === (flags.file === undefined))
    throw usage("give either a value or --file: quorate kv put KEY VALUE, or quorate kv put KEY --file FILE");
  const bytes = value ?? (await bytesOfFile(flags.file!));
  return withClient(flags, async (client) => {
    const revision = await client.put(key, bytes, flags.lease === undefined ? {} : { lease: flags.lease });
    if (flags.json === true) printJson({ revision });
    else print(`revision ${revision}\n`);
    return 0;
  });
};

/** A value as `printJson` formats it, nested `depth` levels deep. */
const indented = (value: object, depth: number): string =>
  JSON.stringify(value, null, 2).replaceAll("\n", `\n${"  ".repeat(depth)}`);

/** Writes keys as one JSON document in pieces: the whole may exceed the maximum length of a string. */
class EntriesJson {
  #isEmpty = true;

  piece(entries: readonly object[]): string {
    let text = "";
    for (const entry of entries) {
      text += this.#isEmpty ? '{\n  "entries": [\n    ' : ",\n    ";
      text += indented(entry, 2);
      this.#isEmpty = false;
    }
    return text;
  }

  end(): string {
    return this.#isEmpty ? '{\n  "entries": []\n}\n' : "\n  ]\n}\n";
  }
}

const tab = Buffer.from("\t");
const newline = Buffer.from("\n");

const withoutValue = (entry: Entry): object =>
  Object.fromEntries(Object.entries(entryJson(entry)).filter(([name]) => !name.startsWith("value")));

const countKeys = async (client: KeyValueClient, prefix: string, flags: GetFlags): Promise<number> => {
  const options = { countOnly: true, consistency: consistencyOf(flags), revision: flags.revision ?? 0 };
  const { count } = await client.range({ prefix }, options);
  if (flags.json === true) printJson({ count });
  else print(`${count}\n`);
  return 0;
};

/** Lists all keys with a prefix at one revision, in bounded memory. */
const listKeys = async (client: KeyValueClient, prefix: string, flags: GetFlags): Promise<number> => {
  const { revision, keysOnly = false } = flags;
  // This request enables reads at old revisions, or fails with the reason why the cluster can't serve them.
  if (revision !== undefined) await client.range(prefix || "\0", { revision, countOnly: true });
  const request = {
    ...prefixKeys(bytesOf(Buffer.from(prefix))),
    limit: flags.limit ?? 0,
    ...(keysOnly && { keysOnly }),
    ...(revision === undefined ? {} : { revision }),
  };
  const json = flags.json === true ? new EntriesJson() : null;
  for await (const { entries } of streamRange(client, request, consistencyOf(flags))) {
    await standardOutput.write(
      json?.piece(entries.map(keysOnly ? withoutValue : entryJson)) ??
        Buffer.concat(entries.flatMap(({ key, value }) => (keysOnly ? [key, newline] : [key, tab, value, newline]))),
    );
  }
  if (json !== null) await standardOutput.write(json.end());
  return 0;
};

const read = async (client: KeyValueClient, key: string, flags: GetFlags): Promise<Entry | null> =>
  (await client.range(key, { consistency: consistencyOf(flags), revision: flags.revision ?? 0 })).entries[0] ?? null;

const getRaw = async (client: KeyValueClient, key: string, flags: GetFlags): Promise<number> => {
  const entry = await read(client, key, flags);
  if (entry === null) {
    complain(`quorate: there is no key ${JSON.stringify(key)}.`);
    return exitNot;
  }
  const write = (output: Output): Promise<void> => output.write(entry.value);
  await (flags.out === undefined ? write(standardOutput) : writeNewFile(flags.out, write));
  return 0;
};

export const get = async (key: string, flags: GetFlags): Promise<number> => {
  const isRaw = flags.raw === true || flags.out !== undefined;
  if (isRaw && (flags.prefix === true || flags.json === true))
    throw usage("--raw and --out write the bytes of a single value: leave out --prefix and --json");
  if ((flags.keysOnly === true || flags.count === true) && flags.prefix !== true)
    throw usage('--keys-only and --count need --prefix. For all keys, give an empty KEY: quorate kv get "" --prefix');
  return withClient(flags, async (client) => {
    if (flags.count === true) return countKeys(client, key, flags);
    if (flags.prefix === true) return listKeys(client, key, flags);
    if (isRaw) return getRaw(client, key, flags);
    const entry = await read(client, key, flags);
    if (flags.json === true) printJson({ found: entry !== null, ...(entry === null ? {} : entryJson(entry)) });
    else if (entry === null) complain(`quorate: there is no key ${JSON.stringify(key)}.`);
    else printEntry(entry);
    return entry === null ? exitNot : 0;
  });
};

const deletePrefix = async (client: KeyValueClient, prefix: string, { json }: KeyValueFlags): Promise<number> => {
  // An empty prefix most likely comes from an unset variable in a script.
  if (prefix === "") throw usage("an empty prefix would delete every key: name a prefix");
  const { deleted: count } = await client.deleteRange({ prefix });
  if (json === true) printJson({ deleted: count > 0, count });
  else print(`deleted ${counted(count, "key")}`);
  return count > 0 ? 0 : exitNot;
};

const del = (key: string, flags: KeyValueFlags): Promise<number> =>
  withClient(flags, async (client) => {
    if (flags.prefix === true) return deletePrefix(client, key, flags);
    const deleted = await client.delete(key);
    if (flags.json === true) printJson({ deleted });
    else print(deleted ? "deleted\n" : "there is no such key\n");
    return deleted ? 0 : exitNot;
  });

/** `quorate kv cas KEY EXPECTED NEW`; without EXPECTED the key must not exist. */
const cas = (key: string, expected: string | null, value: string, flags: KeyValueFlags): Promise<number> =>
  withClient(flags, async (client) => {
    const succeeded = await client.compareAndSet(key, expected, value);
    if (flags.json === true) printJson({ succeeded });
    else print(succeeded ? "set\n" : "not set: the key has another value\n");
    return succeeded ? 0 : exitNot;
  });

const txn = async (file: string, flags: KeyValueFlags): Promise<number> => {
  if (file === "-" && process.stdin.isTTY)
    throw usage("give a file with the transaction, or pipe it in: `quorate kv txn --help` has an example");
  const name = file === "-" ? "standard input" : file;
  const parts = transactionAt(new JsonFields(name, "", parseJsonFile(name, await bytesOfFile(file))));
  return withClient(flags, async (client) => {
    const result = await client
      .transaction()
      .if(...parts.if)
      .andThen(...parts.andThen)
      .orElse(...parts.orElse)
      .commit();
    printJson({ revision: result.revision, ...parts.json(result) });
    return result.succeeded ? 0 : exitNot;
  });
};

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

const declareTransaction = (kv: Command, finish: Finish): void => {
  clientCommand(kv, "txn", "run a transaction")
    .description("Runs a transaction atomically, and prints its results as JSON.")
    .argument("[FILE]", "the transaction as JSON; - is standard input", "-")
    .addHelpText("after", `${transactionExample}\n${exitCodes('a condition was false, and "else" ran')}`)
    .action(async (file, flags) => finish(await txn(file, flags)));
};

export const declareKeyValue = (kv: Command, finish: Finish): void => {
  kv.description(
    "Reads and writes keys. Each write takes effect at most once. Reads are linearizable by default.",
  ).addHelpText(
    "after",
    `${exitCodes("the key does not exist or has another value")}\n\nExample: quorate kv put greeting hello`,
  );
  addClusterOptions(kv.command("put").summary("set a key").argument("<KEY>").argument("[VALUE]"))
    .option("--file <FILE>", "read the value from a file; - is standard input")
    .option("--lease <ID>", "delete the key when this lease ends", positiveOption)
    .addOption(timeoutOption())
    .action(async (key, value, flags) => finish(await put(key, value, flags)));
  addClusterOptions(kv.command("get").summary("print the value of a key").argument("<KEY>"))
    .option("--serializable", "read from one replica only; the result may be stale")
    .option("--prefix", "list all keys that begin with KEY, with their values")
    .option("--keys-only", "with --prefix: leave out the values")
    .addOption(new Option("--count", "with --prefix: print only the number of keys").conflicts(["limit", "keysOnly"]))
    .addOption(new Option("--limit <N>", "list at most N keys").argParser(wholeNumber(1, 1e9)))
    .option("--revision <N>", "read the store as it was at this revision", positiveOption)
    .option("--raw", "print only the bytes of the value, without a newline")
    .option("--out <FILE>", "write the bytes of the value to a file")
    .addOption(timeoutOption())
    .action(async (key, flags) => finish(await get(key, flags)));
  addClusterOptions(kv.command("del").summary("delete a key").argument("<KEY>"))
    .option("--prefix", "delete all keys that begin with KEY")
    .addOption(timeoutOption())
    .action(async (key, flags) => finish(await del(key, flags)));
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
      const isAbsent = flags.absent === true;
      if (isAbsent === (value !== undefined))
        throw usage(
          isAbsent
            ? "--absent takes no expected value: quorate kv cas KEY NEW --absent"
            : "the new value is missing: quorate kv cas KEY EXPECTED NEW, or KEY NEW --absent if the key must not exist",
        );
      finish(await cas(key, isAbsent ? null : expected, isAbsent ? expected : value, flags));
    });
  declareTransaction(kv, finish);
  declareWatch(kv, finish);
  declareBackups(kv, finish);
};
