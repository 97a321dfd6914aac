import { createHash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { readJsonFile } from "../../service/wire/json-file.ts";
import { usage } from "../../tools/errors/cli-error.ts";
import { codeVersion } from "../../tools/package/code-version.ts";
import type { MutantReport, RunReport } from "../../tools/reports/reports.ts";
import type { Shard } from "../../tools/reports/shards/shard.ts";
import type { LoadedCode } from "../../tools/user-files/late-code.ts";
import type { MatrixResult } from "../commands/verify/matrix/matrix-report.ts";
import { complain } from "../terminal/terminal.ts";
import type { FileArguments } from "./run-presentation.ts";

/** What a shard found. */
export type ShardResult =
  | { readonly kind: "run"; readonly report: RunReport; readonly file?: FileArguments | undefined }
  | { readonly kind: "matrix"; readonly matrix: MatrixResult }
  | { readonly kind: "mutants"; readonly reports: readonly MutantReport[] };

/** The field `shard` of a command's JSON output: all that `quorate merge` needs. */
export interface ShardRecord extends Shard {
  readonly code: string;
  /** A hash of the scenarios and options: the same for all shards of one search. */
  readonly search: string;
  readonly interrupted: boolean;
  readonly result: ShardResult;
  /** Code that was loaded while the search ran, and that the hash in `search` therefore does not cover. */
  readonly lateCode: readonly LoadedCode[];
}

const hashOf = (value: unknown): string =>
  createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, 16);

/** What `--shard` adds to the JSON output. `search` is whatever determines the whole search. */
export const shardJson = (
  shard: Shard | undefined,
  search: unknown,
  interrupted: boolean,
  result: ShardResult,
  loaded: readonly LoadedCode[] = [],
): object => {
  if (shard === undefined) return {};
  const record: ShardRecord = {
    ...shard,
    code: codeVersion(),
    search: hashOf([result.kind, shard.count, search]),
    interrupted,
    result,
    lateCode: [...new Map(loaded.map((code) => [hashOf(code), code])).values()],
  };
  return { shard: { ...record, checksum: hashOf(record) } };
};

const readShard = (path: string): ShardRecord => {
  const { checksum, ...fields } = Object(Object(readJsonFile(path)).shard);
  if (checksum === undefined)
    throw usage(`${path} is not the result of a shard: write it with \`quorate run ID --shard 1/10 --json\`.`);
  if (checksum !== hashOf(fields)) throw usage(`${path} was changed after it was written: run its shard again.`);
  const record = fields as ShardRecord;
  if (record.code !== codeVersion())
    throw usage(`${path} was written by another version of quorate: merge with the version that ran the shards.`);
  return record;
};

/** A shard that was killed, or whose disk was full, leaves nothing or the beginning of its JSON. */
const isUnfinished = (path: string): boolean => {
  try {
    // A pipe can be read only once.
    if (!statSync(path).isFile()) return false;
    // Only ASCII, so that the encoding does not matter.
    const text = readFileSync(path, "latin1")
      .replaceAll(/[^\n -~]/g, "")
      .trim();
    return text === "" || (`${text}\n`.startsWith("{\n") && !text.includes("\n}"));
  } catch {
    // `readShard` reports a file that cannot be read.
    return false;
  }
};

const checkLateCode = (records: readonly ShardRecord[]): void => {
  const hashes = new Map<string, string>();
  for (const { name, hash } of records.flatMap(({ lateCode }) => lateCode)) {
    if ((hashes.get(name) ?? hash) !== hash)
      throw usage(`the shards ran different code for ${name}: import it at the top of that file, and run them again.`);
    hashes.set(name, hash);
  }
};

/**
 * Reads the shards of one search, in their order. Refuses a shard of another search, and a shard given twice.
 * Unfinished files are skipped, so that they do not hide the findings of the others.
 */
export const readShards = (given: readonly string[]): readonly ShardRecord[] => {
  const unfinished = new Set(given.filter(isUnfinished));
  // If all files are unfinished, don't skip them. Reading the first one then fails with an error that names the cause.
  if (given.every((path) => unfinished.has(path))) unfinished.clear();
  for (const path of unfinished) complain(`quorate: ${path} is empty or truncated: its shard counts as missing.`);
  const paths = given.filter((path) => !unfinished.has(path));
  const records = paths.map(readShard);
  const seen = new Map<number, string>();
  for (const [at, { index, search }] of records.entries()) {
    const path = paths[at]!;
    if (search !== records[0]!.search)
      throw usage(
        `${paths[0]} and ${path} belong to different searches: run all shards with the same files and options.`,
      );
    if (seen.has(index)) throw usage(`${seen.get(index)} and ${path} are both shard ${index}: give each shard once.`);
    seen.set(index, path);
  }
  checkLateCode(records);
  return records.sort((one, other) => one.index - other.index);
};
