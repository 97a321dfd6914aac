import { existsSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { join } from "node:path";
import { Readable } from "node:stream";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { restoreAfter } from "../../../src/cli/options/restore-floor.ts";
import { type SaveOptions, saveSnapshot } from "../../../src/service/client/backup/save-snapshot.ts";
import { SnapshotReader } from "../../../src/service/client/backup/snapshot-reader.ts";
import { KeyValueClient, ServiceConnection } from "../../../src/service/client/index.ts";
import type { Files } from "../../../src/service/host/files/files.ts";
import { nodeFiles, storageError } from "../../../src/service/host/files/node-files.ts";
import { type Note, notesMachine } from "../../../src/service/replication/files/test-support/notes.ts";
import { replicatedService } from "../../../src/service/replication/index.ts";
import { type AnyService, readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { readMarker } from "../../../src/service/server/replica/restore-marker.ts";
import { RestoredDirectory } from "../../../src/service/server/replica/restored-directory.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { packageVersion } from "../../../src/service/wire/package-version.ts";
import { filesWith } from "../../support/files-with.ts";
import type { Loose } from "../../support/loose.ts";
import { quorateHere, scratchFolder } from "../cli/command.ts";
import { eventually } from "../processes/replica-processes.ts";
import { blobsMachine, type Fill } from "./blobs-machine.ts";
import { expectEnded, holdAndWatch } from "./holder.ts";
import { LocalReplicas } from "./local-replicas.ts";

const start = async (options: Parameters<typeof LocalReplicas.start>[0]) => {
  const local = await LocalReplicas.start(options);
  onTestFinished(() => local[Symbol.asyncDispose]());
  const { directory, replicaFiles, clusterFile } = local.cluster;
  const file = join(directory, "saved");
  const configurationOf = (id: number) => readReplicaConfiguration(replicaFiles.get(id)!);
  const open = { cluster: clusterFile, timeoutMs: 120_000 };
  const closing = <C extends { close(): Promise<void> }>(client: C): C => {
    onTestFinished(() => client.close());
    return client;
  };
  return {
    local,
    file,
    configurationOf,
    run: (action: string, ...flags: string[]) => quorateHere(["snapshot", action, file, "--data", directory, ...flags]),
    restoreOne: (id: number, from = file, flags = ["--id", "one"]) =>
      quorateHere(["snapshot", "restore", from, ...flags, "--config", replicaFiles.get(id)!]),
    async loseDisks() {
      await Promise.all([...local.servers.keys()].map((id) => local.stopOne(id)));
      for (const id of replicaFiles.keys()) rmSync(configurationOf(id).directory, { recursive: true });
    },
    restart: (ids = [...replicaFiles.keys()]) => Promise.all(ids.map((id) => local.startOne(id))),
    connect: async () => closing(await KeyValueClient.open(open)),
    connectTo: async <Command>() => closing(await ServiceConnection.open<Command, unknown, null, unknown>(open)),
    saveOptions: (): SaveOptions => ({
      cluster: readClusterFile(clusterFile),
      consistency: "linearizable",
      timeoutMs: 60_000,
    }),
  };
};

const textAt = async (kv: KeyValueClient, key: string): Promise<string> =>
  Buffer.from((await kv.get(key))!.value).toString();
const done = { status: 0 };
const refused = (status: number, text: RegExp) => ({ status, stderr: expect.stringMatching(text) });

describe("the store", () => {
  it("comes back after all disks are lost: keys keep their revisions, and running clients lose locks and watches", async () => {
    const cluster = await start({ replicas: 3 });
    const kv = await cluster.connect();
    const saved = await holdAndWatch(await cluster.connect(), "saved");
    await kv.put("k", "first");
    await kv.put("k", "saved");
    const before = await kv.list("k");
    const roles = () =>
      [...cluster.local.servers.values()].map((server) => `${server.status().term} ${server.status().role}`);
    const rolesBefore = roles();
    const { member } = JSON.parse((await cluster.run("save", "--json")).stdout);
    // A follower sends it. That is certain only if no election came between.
    expect(rolesBefore.join() === roles().join() ? rolesBefore[member] : "follower").toContain("follower");
    expect(JSON.parse((await quorateHere(["snapshot", "verify", cluster.file, "--json"])).stdout)).toMatchObject({
      machine: "key-value store",
      revision: before[0]!.modRevision,
    });
    expect(await cluster.run("restore")).toMatchObject(refused(75, /in use/));
    for (let round = 0; round < 2; round++) {
      const lost = await holdAndWatch(await cluster.connect(), "lost");
      const lostRevision = await kv.put("k", "lost");
      await cluster.loseDisks();
      expect(await cluster.run("restore")).toMatchObject(done);
      await cluster.restart(round === 0 ? [0, 1, 2] : [1, 2]);
      await expectEnded(saved);
      await expectEnded(lost);
      expect(await kv.list("k")).toEqual(before);
      expect(await kv.list("_locks/")).toEqual([]);
      expect(await kv.put("new", "")).toBeGreaterThan(lostRevision);
    }
    expect(cluster.local.failures).toEqual([]);
  });

  it.each(["from another file", "without their id"])("replicas refuse one that was restored %s", async (how) => {
    const cluster = await start({ replicas: 3 });
    const kv = await cluster.connect();
    await kv.put("k", "older");
    await cluster.run("save");
    const older = `${cluster.file}.older`;
    writeFileSync(older, readFileSync(cluster.file));
    await kv.put("k", "newer");
    await cluster.run("save");
    await cluster.loseDisks();
    for (const id of [0, 1]) expect(await cluster.restoreOne(id, older)).toMatchObject(done);
    const last = how === "from another file" ? cluster.restoreOne(2) : cluster.restoreOne(2, older, []);
    expect(await last).toMatchObject(done);
    expect(await cluster.restoreOne(0)).toMatchObject(refused(64, /has the data of a replica/));
    await cluster.restart();
    expect(await textAt(kv, "k")).toBe("older");
    await eventually("it is refused", async () => (await kv.connection.status()).get(2)?.unlinked?.length === 2);
    expect(cluster.local.servers.get(2)!.status().leader).toBeNull();
  });

  it("is restored into another directory beside the running replica, which serves it after a swap", async () => {
    const cluster = await start({ replicas: 1 });
    const kv = await cluster.connect();
    await kv.put("k", "saved");
    await cluster.run("save");
    const { directory } = cluster.configurationOf(0);
    expect(await cluster.restoreOne(0, cluster.file, ["--directory", `${directory}.new`])).toMatchObject(done);
    await kv.put("k", "lost");
    await cluster.loseDisks();
    renameSync(`${directory}.new`, directory);
    const notices: string[] = [];
    await cluster.local.startOne(0, { onEvent: (event) => event.kind === "notice" && notices.push(event.text) });
    expect(await textAt(kv, "k")).toBe("saved");
    expect(notices).toEqual(
      expect.arrayContaining([
        expect.stringContaining(
          `starting: quorate ${packageVersion}, Node ${process.versions.node}, process ${process.pid}, cluster test`,
        ),
        expect.stringMatching(/^its data comes from a restore or recovery, which proposes the revision \d{16}$/),
        "started: this is start number 2 on its data directory",
      ]),
    );
  });

  it("is saved while the first member hangs, and without a majority only if a stale state will do", async () => {
    const cluster = await start({ replicas: 3 });
    const kv = await cluster.connect();
    const revision = await kv.put("k", "v");
    await cluster.local.stopOne(0);
    const sockets: Socket[] = [];
    const { host, port } = cluster.configurationOf(0).members[0]!.client;
    const silent = createServer((socket) => sockets.push(socket.on("error", () => undefined))).listen(port, host);
    onTestFinished(() => {
      silent.close();
      for (const socket of sockets) socket.destroy();
    });
    expect(JSON.parse((await cluster.run("save", "--json", "--timeout", "60")).stdout)).toMatchObject({ revision });
    rmSync(cluster.file);
    expect(await cluster.run("save", "--member", "0", "--timeout", "0.3")).toMatchObject({ status: 75 });
    await cluster.local.stopOne(1);
    expect(await cluster.run("save", "--timeout", "0.3")).toMatchObject(refused(75, /add --serializable/));
    expect(readdirSync(cluster.local.cluster.directory).filter((name) => name.startsWith("saved"))).toEqual([]);
    expect(JSON.parse((await cluster.run("save", "--json", "--serializable")).stdout)).toMatchObject({ revision });
  });

  it("a damaged file leaves a directory that does not start, and that an intact file can fill", async () => {
    const cluster = await start({ replicas: 1 });
    const kv = await cluster.connect();
    await kv.put("k", "v");
    await cluster.run("save");
    await cluster.loseDisks();
    const cut = `${cluster.file}.cut`;
    writeFileSync(cut, readFileSync(cluster.file).subarray(0, -1));
    expect(await quorateHere(["snapshot", "verify", cut])).toMatchObject(refused(64, /is truncated/));
    expect(await cluster.restoreOne(0, cut)).toMatchObject(refused(64, /is truncated.*restore is unfinished/s));
    await expect(cluster.restart()).rejects.toThrow(/did not finish/);
    expect(await cluster.restoreOne(0)).toMatchObject(done);
    await cluster.restart();
    expect(await textAt(kv, "k")).toBe("v");
  });
});

describe("a state machine with files", () => {
  const machine = notesMachine(400_000);
  const service = replicatedService(machine, { replica: { snapshotEvery: 5 } }) as AnyService;

  const restoreWith = async (cluster: Awaited<ReturnType<typeof start>>, bytes: Uint8Array, files: Files) => {
    await using directory = await RestoredDirectory.open(cluster.configurationOf(0), files);
    await directory.begin();
    await directory.write(
      new SnapshotReader("f", Readable.from([bytes])),
      machine,
      (after) => restoreAfter(after, {}),
      "one",
    );
    await directory.commit();
  };

  it("a stalled save reads no further and keeps its files, while the replica goes on with its own snapshots", async () => {
    let slices = 0;
    const blobs = replicatedService(
      blobsMachine(() => slices++),
      service.options,
    ) as AnyService;
    const cluster = await start({ replicas: 1, service: blobs });
    const client = await cluster.connectTo<Fill>();
    const count = 48;
    await client.execute({ count, bytes: 1_048_576, byte: 1 });
    const server = cluster.local.servers.get(0)!;
    const folder = join(cluster.configurationOf(0).directory, "files");
    const replace = async (): Promise<void> => {
      const { applied } = server.status();
      for (let round = 0; round < 100; round++) await client.execute({ count: 1, bytes: 1, byte: 2 });
      await eventually("a snapshot of the replica", () => server.status().snapshot > applied);
      expect(slices).toBeLessThan(count);
    };
    const pieces: Uint8Array[] = [];
    await saveSnapshot(cluster.saveOptions(), {
      write: async (bytes) => void (pieces.push(bytes as Uint8Array) === 1 && (await replace())),
    });
    const reader = new SnapshotReader("f", Readable.from(pieces));
    await reader.header();
    const saved: unknown[] = [];
    for await (const each of reader.chunks())
      if (each.kind === "machine") saved.push((each.chunk as Uint8Array).at(-1));
    expect(saved).toEqual(new Array(count).fill(1));
    await eventually("the files of the view are removed", () => readdirSync(folder).length < 10);
    expect(cluster.local.failures).toEqual([]);
  });

  it("an abandoned save frees its place, and a state machine that cannot be sliced does not end its replica", async () => {
    let isBroken = false;
    const slice = (): void => {
      if (isBroken) throw new Error("no slice today");
    };
    const cluster = await start({ replicas: 1, service: replicatedService(blobsMachine(slice)) as AnyService });
    const client = await cluster.connectTo<Fill>();
    await client.execute({ count: 32, bytes: 1_048_576, byte: 1 });
    const full = { write: () => Promise.reject(new Error("full")) };
    for (let round = 0; round < 5; round++)
      await expect(saveSnapshot(cluster.saveOptions(), full)).rejects.toThrow(/^full$/);
    isBroken = true;
    expect(await cluster.run("save")).toMatchObject(refused(64, /cannot save its state.*no slice today/));
    await client.execute({ count: 1, bytes: 1, byte: 2 });
    expect([existsSync(cluster.file), cluster.local.failures]).toEqual([false, []]);
  });

  it("is restored as a checkpoint, and a full disk at any write leaves nothing that starts", async () => {
    const cluster = await start({ replicas: 1, service });
    const client = await cluster.connectTo<Note>();
    for (const key of ["a", "b"]) await client.execute({ key, text: `saved ${key}` });
    expect(await cluster.run("save")).toMatchObject(done);
    await cluster.loseDisks();
    expect(await cluster.run("restore")).toMatchObject(refused(64, /is of "notes".*--machine/));
    const { directory } = cluster.configurationOf(0);
    let failures = 0;
    for (let isWhole = false; !isWhole && failures < 100;) {
      let room = failures;
      const spend = async (): Promise<void> => {
        if (room-- <= 0)
          throw storageError("write to", directory, Object.assign(new Error("full"), { code: "ENOSPC" }));
      };
      const files: Files = {
        ...filesWith(nodeFiles, (file) => ({
          writeDurably: (...args) => spend().then(() => file.writeDurably(...args)),
        })),
        writeSmall: (...args) => spend().then(() => nodeFiles.writeSmall(...args)),
      };
      isWhole = await restoreWith(cluster, readFileSync(cluster.file), files).then(
        () => true,
        async (error) => {
          expect(error).toMatchObject({ code: "DISK_FULL" });
          if (failures++ === 0) expect(readdirSync(directory)).toEqual([]);
          else await expect(readMarker(directory)).rejects.toThrow(/did not finish/);
          return false;
        },
      );
    }
    expect(failures).toBeGreaterThan(6);
    expect(existsSync(join(directory, "files", "snapshot-1"))).toBe(true);
    await cluster.restart();
    expect(await client.execute({ key: "a", text: "new" })).toBe("saved a");
    await cluster.local.stopOne(0);
    await cluster.restart();
    expect(await client.execute({ key: "b", text: "new" })).toBe("saved b");
    expect(await client.execute({ key: "a", text: "" })).toBe("new");
  });
});

describe("a snapshot file of a state machine that runs in transactions", () => {
  const source = `({
    name: "tickets",
    version: 1,
    init: () => { const counter = { last: 0 }; return { counter, same: counter }; },
    apply: ({ counter }) => ++counter.last,
    query: ({ same, from }) => [same.last, from ?? null],
    afterRestore: ({ counter }, floor) => { counter.last = floor; },
  })`;
  const slicing = `{ view: (s) => ({ ...s }), slice: (chunk) => ({ chunk, next: null }),
    restore: (_, { counter }, from) => ({ counter, same: counter, from }) }`;

  // The command runs in this process, and reads again the files that it has loaded before.
  const scratch = scratchFolder();
  afterAll(() => rmSync(scratch, { recursive: true }));

  it.each([
    ["the same code", "", null],
    ["a newer version, which migrates it", "version: 2, migrate(state, from) { state.from = from; }", 1],
    ["a state machine with slicing", `slicing: ${slicing}`, 1],
  ])("is restored by %s", async (_, more, from) => {
    const load = async (file: string, members: string): Promise<AnyService> => {
      writeFileSync(file, `export default { ...${source}, ${members} };`);
      const { default: machine }: Loose = await import(/* @vite-ignore */ file);
      return replicatedService(machine) as AnyService;
    };
    const folder = mkdtempSync(join(scratch, "case-"));
    const cluster = await start({ replicas: 1, service: await load(join(folder, "old.mjs"), "") });
    await (await cluster.connectTo<null>()).execute(null);
    expect(await cluster.run("save")).toMatchObject({ status: 0 });
    await cluster.loseDisks();
    const service = await load(join(folder, "new.mjs"), more);
    const flags = ["--machine", join(folder, "new.mjs"), "--revision", "500"];
    expect(await cluster.run("restore", ...flags)).toMatchObject({
      status: 0,
      stderr: expect.stringMatching(/^warning/),
    });
    await cluster.local.startOne(0, { service });
    const client = await cluster.connectTo<null>();
    expect([await client.execute(null), await client.query(null)]).toEqual([501, [501, from]]);
  });
});
