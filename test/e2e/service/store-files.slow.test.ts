import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { replicatedService } from "../../../src/service/replication/index.ts";
import { type AnyService, readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "./local-replicas.ts";

const service = replicatedService(keyValueMachine(), { replica: { snapshotEvery: 200 } }) as AnyService;
// Only the leader keeps its log for a follower, so a busy machine must not cause an election.
const start = () => LocalReplicas.start({ service, raft: { entriesKept: 1, electionTimeoutMs: 20_000 } });
const connect = ({ cluster }: LocalReplicas) =>
  KeyValueClient.open({ cluster: cluster.clusterFile, timeoutMs: 60_000 });
const folderOf = ({ cluster }: LocalReplicas, id: number): string =>
  join(readReplicaConfiguration(cluster.replicaFiles.get(id)!).directory, "files");
const textOf = (number: number): string => `${number}`.padEnd(50_000, "-");

const decode = (bytes?: Uint8Array) => new TextDecoder().decode(bytes);

const putMany = async (kv: KeyValueClient, from: number, to: number): Promise<void> => {
  for (let number = from; number < to; number++) await kv.put(`key ${number % 50}`, textOf(number));
};

const catchUp = async (replicas: LocalReplicas, id: number, revision: number): Promise<void> => {
  const late = await replicas.startOne(id);
  await eventually("it catches up", () => late.status().stateSize?.counts?.["revision"] === revision);
};

it("a short absence is made up from the log, a long one by the files, and the history survives both", async () => {
  await using replicas = await start();
  await using kv = await connect(replicas);
  await putMany(kv, 0, 60);
  const reports = [...(await kv.connection.status()).values()];
  const id = (reports.find((report) => typeof report?.leader === "number")!.leader! + 1) % 3;
  await kv.put("first", "");
  const received = () => readdirSync(folderOf(replicas, id)).filter((name) => name.includes("r"));
  await eventually("it is current", () => replicas.servers.get(id)!.status().stateSize?.entries === 51);
  // It may have joined late.
  const before = received();
  await replicas.stopOne(id);
  await putMany(kv, 60, 75);
  await catchUp(replicas, id, 77);
  expect(received().filter((name) => !before.includes(name))).toEqual([]);
  await replicas.stopOne(id);
  await putMany(kv, 75, 260);
  await catchUp(replicas, id, 262);
  expect(received().filter((name) => !before.includes(name))).not.toEqual([]);
  await kv.connection.transferLeadership(id);
  expect(decode((await kv.range("key 3", { revision: 55 })).entries[0]?.value)).toBe(textOf(53));
  expect(decode((await kv.get("key 3"))?.value)).toBe(textOf(253));
  expect(replicas.failures).toEqual([]);
});

it("a replica that stops after many commands takes a checkpoint first", async () => {
  await using replicas = await LocalReplicas.start({
    service: replicatedService(keyValueMachine()) as AnyService,
    replicas: 1,
  });
  await using kv = await connect(replicas);
  // A command counts once for each KiB.
  await putMany(kv, 0, 250);
  const { applied } = replicas.servers.get(0)!.status();
  await replicas.stopOne(0);
  const again = await replicas.startOne(0);
  await eventually("it has started", () => again.status().applied >= applied);
  expect(again.status().snapshot).toBeGreaterThanOrEqual(applied);
  expect(decode((await kv.get("key 49"))?.value)).toBe(textOf(249));
});

it("a flipped bit in a file of the store ends the replica, and is never served", async () => {
  await using replicas = await LocalReplicas.start({ service, replicas: 1 });
  const keys = Array.from({ length: 3_000 }, (_, number) => `key ${number % 500}`);
  {
    await using kv = await connect(replicas);
    for (let at = 0; at < keys.length; at += 250)
      await Promise.all(keys.slice(at, at + 250).map((key) => kv.put(key, key.padEnd(400, "-"))));
    const { snapshot } = replicas.servers.get(0)!.status();
    await eventually("the checkpoint of these writes", async () => {
      await kv.put("last", textOf(0));
      return replicas.servers.get(0)!.status().snapshot > snapshot + 20;
    });
  }
  await replicas.stopOne(0);
  // The first file has values, and the second has changes.
  for (const number of [1, 2]) {
    const file = join(folderOf(replicas, 0), `0m1-${number}`);
    const intact = readFileSync(file);
    writeFileSync(file, intact.with(1_000, intact[1_000]! ^ 4));
    replicas.failures.length = 0;
    const server = await replicas.startOne(0);
    const kv = await connect(replicas);
    const served: number[] = [];
    const reading = (async () => {
      for await (const { revision } of kv.watch({ prefix: "" }, { fromRevision: 2 })) served.push(revision);
    })();
    await eventually("the replica ends", () => replicas.failures.length > 0);
    expect(replicas.failures[0]).toMatchObject({ code: "LOG_CORRUPT", file });
    await Promise.all([kv.close(), reading, server.close()]);
    expect(served).toEqual([]);
    writeFileSync(file, intact);
  }
});

it("replicas take no checkpoints while one of them keeps its state in memory", async () => {
  await using replicas = await LocalReplicas.start({ service, only: [] });
  const inMemory = replicatedService({ ...keyValueMachine() }, service.options) as AnyService;
  for (const id of [2, 0, 1]) await replicas.startOne(id, id === 2 ? { service: inMemory } : {});
  await using kv = await connect(replicas);
  await Promise.all(Array.from({ length: 300 }, () => kv.put("a", "")));
  await eventually("a snapshot", () => replicas.servers.get(0)!.status().snapshot > 0);
  expect(readFileSync(join(folderOf(replicas, 0), "..", "replica.json"), "utf8")).not.toContain("checkpoints");
});
