import { execFile } from "node:child_process";
import { once } from "node:events";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  promises,
  readdirSync,
  readFileSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { type AddressInfo, connect, createServer } from "node:net";
import { basename, join } from "node:path";
import { pipeline, Readable } from "node:stream";
import { promisify } from "node:util";
import { expect, it, onTestFinished, vi } from "vitest";
import { reportBackup } from "../../../src/cli/commands/operate/snapshot/report-backup.ts";
import { SnapshotReader } from "../../../src/service/client/backup/snapshot-reader.ts";
import { KeyValueClient } from "../../../src/service/client/kv/key-value-client.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import type { ClusterFile } from "../../../src/service/wire/cluster-file.ts";
import { addressText, readClusterFile } from "../../../src/service/wire/index.ts";
import { packageVersion } from "../../../src/service/wire/package-version.ts";
import { SnapshotWriter } from "../../../src/service/wire/snapshot-format.ts";
import { command, quorateHere } from "../cli/command.ts";
import { LocalReplicas } from "./local-replicas.ts";
import { commandAnswer } from "./transcript.ts";

const save = ({ cluster }: LocalReplicas, ...args: string[]) =>
  quorateHere(["snapshot", "save", ...args, "--cluster", cluster.clusterFile]);

const folderIn = ({ cluster }: LocalReplicas): string => {
  mkdirSync(join(cluster.directory, "backups"));
  return join(cluster.directory, "backups");
};

const snapshotOf = (cluster: string): Buffer => {
  const writer = new SnapshotWriter();
  const header = { cluster, member: 0, release: packageVersion, savedAt: "", index: 1, machine: "any", version: 1 };
  return Buffer.concat([...writer.begin(header), ...writer.end()]);
};

const backupSecondsOf = async ({ cluster }: LocalReplicas, id: number): Promise<number> => {
  const { admin } = readReplicaConfiguration(cluster.replicaFiles.get(id)!);
  const metrics = await (await fetch(`http://${addressText(admin!)}/metrics`)).text();
  return Number(/^quorate_backup_verified_seconds (\d+)$/m.exec(metrics)![1]);
};

it("--keep deletes only the oldest backups of its own cluster", async () => {
  await using local = await LocalReplicas.start({ replicas: 1 });
  const folder = folderIn(local);
  const deleted = { "test-20200102T030000Z.snapshot.7.part": "test", "test-20200101T030000Z.snapshot": "test" };
  const kept = {
    "before-upgrade.snapshot": "test",
    "test-20190101T030000Z.snapshot": "another",
    "test-20200103T030000Z.snapshot": "test",
    "test-20200104T030000Z.snapshot.7.part": "test",
    "test-29990101T030000Z.snapshot": "test",
    "test-b-20190101T030000Z.snapshot": "test-b",
  };
  for (const [name, cluster] of Object.entries({ ...deleted, ...kept }))
    writeFileSync(join(folder, name), snapshotOf(cluster));
  writeFileSync(join(folder, "test-20180101T030000Z.snapshot"), "notes");
  const startMs = Date.now() - 1_000;
  const { stdout, stderr } = await save(local, folder, "--keep", "2", "--json");
  const saved = JSON.parse(stdout) as { file: string; deleted: string[] };
  expect([stderr, saved.deleted.map((file) => basename(file))]).toEqual(["", Object.keys(deleted)]);
  const left = [...Object.keys(kept), "test-20180101T030000Z.snapshot", basename(saved.file)];
  expect(readdirSync(folder).sort()).toEqual(left.sort());
  expect(await quorateHere(["snapshot", "verify", saved.file])).toMatchObject({ status: 0 });
  const namedMs = Date.parse(
    basename(saved.file).replace(/^test-(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)\.snapshot$/, "$1-$2-$3:$4:$5"),
  );
  expect([namedMs >= startMs && namedMs <= Date.now(), statSync(saved.file).mode & 0o777]).toEqual([true, 0o600]);
});

it("--keep deletes a file that it can't read back, and only warns if no replica can be notified", async () => {
  await using local = await LocalReplicas.start({ replicas: 1 });
  const folder = folderIn(local);
  const old = join(folder, "test-20200101T030000Z.snapshot");
  writeFileSync(old, snapshotOf("test"));
  const { rename } = promises;
  const renaming = vi.spyOn(promises, "rename");
  syncBuiltinESMExports();
  onTestFinished(() => {
    renaming.mockRestore();
    syncBuiltinESMExports();
  });
  /** Makes a backup, and runs an action once its file has its final name. */
  const saveAnd = (action: (file: string) => unknown) => {
    renaming.mockImplementation(async (from, to) => {
      await rename(from, to);
      if (String(to).endsWith(".snapshot")) await action(String(to));
    });
    return save(local, folder, "--keep", "1");
  };
  const cut = await saveAnd((file) => truncateSync(file, statSync(file).size - 1));
  expect(cut).toMatchObject({ status: 64, stderr: expect.stringContaining("is truncated") });
  expect([readdirSync(folder), await backupSecondsOf(local, 0)]).toEqual([[basename(old)], 0]);
  expect(await saveAnd(() => local.stopOne(0))).toMatchObject({
    status: 0,
    stdout: expect.stringContaining(`deleted ${old}\n`),
    stderr: expect.stringContaining("no replica could be notified"),
  });
  expect([readdirSync(folder).length, existsSync(old)]).toEqual([1, false]);
});

it("a backup that fails deletes nothing, and only one with --keep that succeeds shows in the metrics of all replicas", async () => {
  await using local = await LocalReplicas.start();
  const folder = folderIn(local);
  const times = () => Promise.all([0, 1, 2].map((id) => backupSecondsOf(local, id)));
  writeFileSync(join(folder, "test-20200101T030000Z.snapshot"), snapshotOf("test"));
  expect(await save(local, folder, "--keep", "1", "--member", "9")).toMatchObject({ status: 64 });
  expect(await save(local, join(local.cluster.directory, "single"))).toMatchObject({ status: 0 });
  expect([readdirSync(folder), await times()]).toEqual([["test-20200101T030000Z.snapshot"], [0, 0, 0]]);
  const startSeconds = Math.floor(Date.now() / 1_000);
  expect(await save(local, folder, "--keep", "1")).toMatchObject({ status: 0, stderr: "" });
  await expect.poll(async () => Math.min(...(await times()))).toBeGreaterThanOrEqual(startSeconds);
});

it("only an operator can report a backup", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, open: false });
  for (const line of ["user add root <<< secret", "user grant root root", "user add client --no-password", "enable"])
    expect(await commandAnswer(local, `auth ${line}`)).not.toContain("[exit");
  const options = {
    cluster: readClusterFile(local.cluster.clusterFile),
    consistency: "linearizable",
    timeoutMs: 1,
  } as const;
  expect(await save(local, folderIn(local), "--keep", "1")).toMatchObject({
    status: 64,
    stderr: expect.stringContaining("no snapshot was saved"),
  });
  await reportBackup(options);
  expect(await backupSecondsOf(local, 0)).toBe(0);
  await reportBackup({ ...options, user: "root", password: "secret" });
  await expect.poll(() => backupSecondsOf(local, 0)).toBeGreaterThan(0);
});

it("a save replaces an earlier snapshot, but no other file", async () => {
  await using local = await LocalReplicas.start({ replicas: 1 });
  const folder = folderIn(local);
  const file = join(folder, "file");
  const expectRefused = async (args: string[], cause: string): Promise<void> => {
    const before = readFileSync(file);
    expect(await save(local, ...args)).toMatchObject({ status: 64, stderr: expect.stringContaining(cause) });
    expect([readdirSync(folder), readFileSync(file)]).toEqual([["file"], before]);
  };
  copyFileSync(local.cluster.clusterFile, file);
  await expectRefused([file], "is not a readable snapshot: name another file");
  const copyEtcd = () =>
    quorateHere(["snapshot", "from-etcd", file, "--endpoints", addressText(local.servers.get(0)!.clientAddress)]);
  expect(await copyEtcd()).toMatchObject({ status: 64, stderr: expect.stringContaining("is not a readable snapshot") });
  writeFileSync(file, snapshotOf("another"));
  await expectRefused([file], 'is a snapshot of cluster "another"');
  await expectRefused([file, "--keep", "1"], "there is no folder");
  await expectRefused([folder, "--keep", "0"], "from 1 to");
  await expectRefused([folder, "--keep", "1", "--serializable"], "cannot be used with");
  for (const content of ["", snapshotOf("test")]) {
    writeFileSync(file, content);
    expect(await save(local, file)).toMatchObject({ status: 0 });
  }
  expect(await copyEtcd()).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('is a snapshot of cluster "test"'),
  });
});

it("a snapshot can go to the standard output", async () => {
  await using local = await LocalReplicas.start({ replicas: 1 });
  const args = [command, "snapshot", "save", "-", "--cluster", local.cluster.clusterFile];
  const { stdout } = await promisify(execFile)(process.execPath, args, { encoding: "buffer" });
  const { header } = await new SnapshotReader("the output", Readable.from([stdout])).end();
  expect(header).toMatchObject({ cluster: "test", member: 0 });
});

it("a save starts over with another replica if its transfer breaks", async () => {
  await using local = await LocalReplicas.start();
  await using kv = await KeyValueClient.open({ cluster: local.cluster.clusterFile });
  for (const key of "abcd") await kv.put(key, new Uint8Array(1_000_000));
  let brokenId: number | undefined;
  /** Forwards to a replica. The first connection that carries half of the state is cut. */
  const proxyOf = async ({ id, client }: ClusterFile["members"][number]) => {
    const server = createServer((near) => {
      const far = connect(client).on("data", () => {
        if (brokenId !== undefined || far.bytesRead < 2_500_000) return;
        brokenId = id;
        far.destroy();
      });
      pipeline(near, far, near, () => undefined);
    }).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    return { id, client: `127.0.0.1:${(server.address() as AddressInfo).port}` };
  };
  const members = await Promise.all(readClusterFile(local.cluster.clusterFile).members.map(proxyOf));
  const proxied = join(local.cluster.directory, "proxied.json");
  writeFileSync(proxied, JSON.stringify({ format: 1, cluster: "test", members, security: { kind: "open" } }));
  const folder = folderIn(local);
  const { stdout, stderr } = await quorateHere([
    "snapshot",
    "save",
    join(folder, "saved"),
    "--cluster",
    proxied,
    "--json",
  ]);
  expect([stderr, readdirSync(folder)]).toEqual([expect.stringContaining("Starting again"), ["saved"]]);
  expect(JSON.parse(stdout)).toMatchObject({ entries: 4 });
  expect(JSON.parse(stdout).member).not.toBe(brokenId);
});

it("a restore warns of another cluster's snapshot", async () => {
  await using local = await LocalReplicas.start({ replicas: 1 });
  const [file, config] = ["file", "other.json"].map((name) => join(local.cluster.directory, name)) as [string, string];
  await save(local, file);
  const own = JSON.parse(readFileSync(local.cluster.replicaFiles.get(0)!, "utf8"));
  writeFileSync(config, JSON.stringify({ ...own, cluster: "other", directory: "other" }));
  const stderr = expect.stringContaining('the snapshot is of cluster "test", not of "other"');
  expect(await quorateHere(["snapshot", "restore", file, "--config", config])).toMatchObject({ status: 0, stderr });
  const again = await quorateHere([
    "snapshot",
    "restore",
    file,
    "--config",
    config,
    "--directory",
    `${file}.new`,
    "--json",
  ]);
  expect(JSON.parse(again.stdout).replicas).toEqual([
    { member: 0, voters: [0], restoreId: expect.stringMatching(/^[\da-f]{12}$/) },
  ]);
});

it("a restore refuses a replica that joins, and one directory for all replicas", async () => {
  await using local = await LocalReplicas.start({ only: [] });
  const { directory, replicaFiles } = local.cluster;
  const restore = (...flags: string[]) => quorateHere(["snapshot", "restore", "unread", ...flags]);
  const refused = (cause: string) => ({ status: 64, stderr: expect.stringContaining(cause) });
  expect(await restore("--data", directory, "--directory", join(directory, "new"))).toMatchObject(
    refused("cannot be used with"),
  );
  const config = replicaFiles.get(0)!;
  writeFileSync(config, JSON.stringify({ ...JSON.parse(readFileSync(config, "utf8")), joins: true }));
  expect(await restore("--config", config)).toMatchObject(refused('remove "joins"'));
});
