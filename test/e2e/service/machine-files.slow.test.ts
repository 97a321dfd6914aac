import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { ServiceConnection } from "../../../src/service/client/index.ts";
import { type Note, notesMachine } from "../../../src/service/replication/files/test-support/notes.ts";
import { replicatedService } from "../../../src/service/replication/index.ts";
import { type AnyService, readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "./local-replicas.ts";

const service = replicatedService(notesMachine(400_000), { replica: { snapshotEvery: 5 } }) as AnyService;
const keys = ["a", "b", "c"];
const textOf = (round: number, key: string): string => `${key}${round}`.padEnd(70_000, "-");

const start = () => LocalReplicas.start({ service, raft: { entriesKept: 1 } });
const connect = ({ cluster }: LocalReplicas) =>
  ServiceConnection.open<Note, string, null, string>({ cluster: cluster.clusterFile, timeoutMs: 60_000 });
const directoryOf = ({ cluster }: LocalReplicas, id: number): string =>
  readReplicaConfiguration(cluster.replicaFiles.get(id)!).directory;

/** Each note must answer with the one of the round before, which the leader reads from its files. */
const writeRounds = async (client: Awaited<ReturnType<typeof connect>>, from: number, to: number): Promise<void> => {
  for (let round = from; round < to; round++)
    for (const key of keys) {
      const before = await client.execute({ key, text: textOf(round, key) });
      expect(before === (round === 0 ? "" : textOf(round - 1, key))).toBe(true);
    }
};

const filesOf = (replicas: LocalReplicas, id: number): readonly string[] => {
  const folder = join(directoryOf(replicas, id), "files");
  return existsSync(folder) ? readdirSync(folder) : [];
};

const hasCheckpoint = (replicas: LocalReplicas, id: number): boolean =>
  readFileSync(join(directoryOf(replicas, id), "replica.json"), "utf8").includes("checkpoints");

it("a lagging replica receives the files, and all replicas start from their checkpoints", async () => {
  await using replicas = await start();
  await using client = await connect(replicas);
  await writeRounds(client, 0, 3);
  await replicas.stopOne(2);
  await writeRounds(client, 3, 12);
  const late = await replicas.startOne(2);
  const isReceived = (name: string): boolean => name.includes("r");
  await eventually("the files arrive", () => filesOf(replicas, 2).some(isReceived));
  await eventually("it catches up", () => late.status().applied >= replicas.servers.get(0)!.status().applied);
  await Promise.all([0, 1, 2].map((id) => replicas.stopOne(id)));
  for (const id of [2, 0]) await replicas.startOne(id);
  await writeRounds(client, 12, 14);
  await replicas.stopOne(0);
  // Replica 1 lacks the last rounds, so the one that received the files leads.
  await replicas.startOne(1);
  await writeRounds(client, 14, 20);
  await eventually("old files are removed", () => filesOf(replicas, 2).length <= 7);
  expect([replicas.failures, [0, 1, 2].map((id) => hasCheckpoint(replicas, id))]).toEqual([[], [true, true, true]]);
});

it("a replica with flipped bits in all its files gets new ones", async () => {
  await using replicas = await start();
  await using client = await connect(replicas);
  await writeRounds(client, 0, 4);
  await eventually("a checkpoint", () => replicas.servers.get(2)!.status().snapshot > 0);
  await replicas.stopOne(2);
  const folder = join(directoryOf(replicas, 2), "files");
  for (const name of readdirSync(folder)) {
    const bytes = readFileSync(join(folder, name));
    for (let at = 10; at < bytes.length; at += 50_000) bytes[at]! ^= 4;
    writeFileSync(join(folder, name), bytes);
  }
  const damaged = readdirSync(folder);
  await replicas.startOne(2);
  await writeRounds(client, 4, 5);
  await eventually("the files are replaced", () => !readdirSync(folder).some((name) => damaged.includes(name)));
  expect([replicas.failures, replicas.servers.get(2)!.status().repair]).toEqual([[], undefined]);
});
