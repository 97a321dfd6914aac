import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { importBackup } from "../../../src/cli/commands/store/kv/import-backup.ts";
import { get, put } from "../../../src/cli/commands/store/kv/kv.ts";
import { writeNewFile } from "../../../src/cli/options/new-file.ts";
import { exportBackup } from "../../../src/service/client/backup/export-backup.ts";
import { openBackup } from "../../../src/service/client/backup/open-backup.ts";
import { type Entry, KeyValueClient } from "../../../src/service/client/index.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { LocalReplicas } from "./local-replicas.ts";

const options = { prefix: "", consistency: "linearizable", timeoutMs: 10_000 } as const;
/** What a command writes to the standard output. */
const printedBy = async (command: () => Promise<number>): Promise<string> => {
  const pieces: Buffer[] = [];
  const write = vi.spyOn(process.stdout, "write").mockImplementation((piece) => {
    pieces.push(Buffer.from(piece as Uint8Array));
    return true;
  });
  try {
    expect(await command()).toBe(0);
  } finally {
    write.mockRestore();
  }
  return Buffer.concat(pieces).toString();
};

const contentOf = (entries: readonly Pick<Entry, "key" | "value">[]): readonly string[] =>
  entries.map(({ key, value }) => `${Buffer.from(key).toString("hex")} ${Buffer.from(value).toString("hex")}`);

describe("a backup of the key-value store", () => {
  let folder = "";
  let local: LocalReplicas;
  let client: KeyValueClient;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "quorate-backup-"));
    local = await LocalReplicas.start();
    client = await KeyValueClient.open({ cluster: local.cluster.clusterFile });
  });
  afterAll(async () => {
    await client.close();
    await local[Symbol.asyncDispose]();
    rmSync(folder, { recursive: true });
  });
  const save = (path: string) =>
    writeNewFile(path, (output) =>
      exportBackup({ ...options, cluster: readClusterFile(local.cluster.clusterFile) }, output),
    );

  it("a backup is a consistent snapshot under concurrent writes, and restores completely into an empty store", async () => {
    const odd: (readonly [string | Uint8Array, string | Uint8Array])[] = [
      ['\u00e9\n\t"\\', "\ufeffmark"],
      [new Uint8Array([255, 0, 1]), new Uint8Array([128, 10, 13])],
      ["empty", ""],
      ["large", new Uint8Array(1_500_000).fill(200)],
    ];
    for (const [key, value] of odd) await client.put(key, value);
    const pairs = Array.from({ length: 1_500 }, (_, at) => at);
    const writeAll = (round: number) =>
      Promise.all(pairs.map((at) => client.put(`k${at}`, `${round} ${"x".repeat(200)}`)));
    await writeAll(0);
    let round = 0;
    let isOver = false;
    const writing = (async () => {
      while (!isOver) await client.put("first", `${++round}`).then(() => client.put("zlast", `${round}`));
    })();
    const path = join(folder, "backup");
    const saved = await save(path);
    isOver = true;
    await writing;
    expect(statSync(path).mode & 0o777).toBe(0o600);
    expect(readdirSync(folder)).toEqual(["backup"]);

    await using other = await LocalReplicas.start({ replicas: 1 });
    await using target = await KeyValueClient.open({ cluster: other.cluster.clusterFile });
    const backup = await openBackup(path);
    expect(backup.count).toBe(saved.count);
    expect(await importBackup(backup, target)).toBe(saved.count);
    await backup.close();
    const restored = await target.list("");
    const numberOf = (name: string): number =>
      Number(
        restored.filter(({ key }) => Buffer.from(key).toString() === name).map(({ value }) => Buffer.from(value))[0] ??
          0,
      );
    // In each round "first" is written before "zlast", so a consistent snapshot has it at most one round ahead.
    expect([0, 1]).toContain(numberOf("first") - numberOf("zlast"));
    const isSteady = ({ key }: Entry): boolean => !["first", "zlast"].includes(Buffer.from(key).toString());
    expect(contentOf(restored.filter(isSteady))).toEqual(contentOf((await client.list("")).filter(isSteady)));
  });

  it("the JSON output of `kv get --prefix` can be read as a backup", async () => {
    const { clusterFile } = local.cluster;
    const entries = await client.list("");
    const printed = await printedBy(() => get("", { cluster: clusterFile, prefix: true, json: true }));
    const document = JSON.parse(printed) as { readonly entries: readonly object[] };
    expect(printed).toBe(`${JSON.stringify(document, null, 2)}\n`);
    expect(document.entries).toHaveLength(entries.length);
    const path = join(folder, "listing.json");
    writeFileSync(path, printed);
    const backup = await openBackup(path);
    const saved: { readonly key: Uint8Array; readonly value: Uint8Array }[] = [];
    for await (const entry of backup.entries) saved.push(entry);
    await backup.close();
    expect(contentOf(saved)).toEqual(contentOf(entries));
    expect(await printedBy(() => get("nothing", { cluster: clusterFile, prefix: true, json: true }))).toBe(
      '{\n  "entries": []\n}\n',
    );
    const two = await printedBy(() => get("k1", { cluster: clusterFile, prefix: true, limit: 2 }));
    expect(two.split("\n").map((line) => line.slice(0, 5))).toEqual(["k1\t0 ", "k10\t0", ""]);
  });

  it("--file, --out and --raw preserve the bytes of a binary value", async () => {
    const { clusterFile: cluster } = local.cluster;
    const bytes = Buffer.from([0, 255, 10, 13, 10]);
    const [from, to] = [join(folder, "value"), join(folder, "copy")];
    writeFileSync(from, bytes);
    await printedBy(() => put("binary", undefined, { cluster, file: from }));
    expect(await get("binary", { cluster, out: to })).toBe(0);
    expect(readFileSync(to)).toEqual(bytes);
    expect(await printedBy(() => get("binary", { cluster, raw: true }))).toBe(bytes.toString());
    await expect(put("binary", "x", { cluster, file: from })).rejects.toThrow("either a value or --file");
    await expect(put("binary", undefined, { cluster, file: folder })).rejects.toThrow("cannot be read");
  });

  it("a backup is refused on opening if it is truncated, corrupt, or not a backup", async () => {
    const path = join(folder, "whole");
    await save(path);
    const whole = readFileSync(path, "latin1");
    const bad: readonly (readonly [string, RegExp])[] = [
      [whole.slice(0, -2), /is incomplete/],
      [whole.slice(0, whole.length >> 1), /is incomplete/],
      [whole.slice(0, whole.lastIndexOf("\n", whole.length - 2) + 1), /is incomplete/],
      [whole.replace("xxx", "xyx"), /damaged/],
      [whole.replace('"version":1', '"version":2'), /version 2/],
      ["", /not a backup/],
      ["key,value\n", /not a backup/],
    ];
    for (const [content, why] of bad) {
      const damaged = join(folder, "damaged");
      writeFileSync(damaged, content, "latin1");
      await expect(openBackup(damaged)).rejects.toThrow(why);
    }
    await expect(openBackup(folder)).rejects.toThrow("not a regular file");
  });

  it("a restore omits locks, which would never expire", async () => {
    await client.deleteRange({ prefix: "" });
    const lock = await client.lock("job", { ttlMs: 600_000 });
    await lock.put("kept", "");
    await save(join(folder, "locked.jsonl"));
    await lock.release();
    const backup = await openBackup(join(folder, "locked.jsonl"));
    expect([backup.count, await importBackup(backup, client).finally(backup.close)]).toEqual([2, 1]);
    expect(await client.list("_locks/")).toEqual([]);
  });
});
