import { describe, expect, it } from "vitest";
import { CommandError, KeyValueClient } from "../../../src/service/client/index.ts";
import { DiskFullError, nodeFiles } from "../../../src/service/host/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { filesWith, fileWith } from "../../support/files-with.ts";
import { until } from "../../support/until.ts";
import { LocalReplicas } from "./local-replicas.ts";

const segmentBytes = 64 * 1024;

/** While `isFull`, reserving space fails, but writes to reserved space succeed. */
const disk = { isFull: false };
const files = filesWith(nodeFiles, (file) => ({
  reserve: (offset, length) => (disk.isFull ? Promise.reject(new DiskFullError("full")) : file.reserve(offset, length)),
}));

describe("a replica whose disk is nearly full", () => {
  it("a replica with a nearly full disk refuses writes, keeps serving reads, and accepts writes again once there is space", async () => {
    const events: string[] = [];
    await using replicas = await LocalReplicas.start({
      replicas: 1,
      storage: { files, segmentBytes },
      onEvent: ({ kind }) => events.push(kind),
    });
    await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
    const value = Buffer.alloc(1_024, "x");
    let written = 0;
    const write = async (): Promise<CommandError | null> => {
      try {
        await client.put(`key/${written}`, value);
        written++;
        return null;
      } catch (error) {
        if (error instanceof CommandError) return error;
        throw error;
      }
    };
    await write();
    disk.isFull = true;
    let refusal: CommandError | null = null;
    for (let tries = 0; tries < 200 && refusal === null; tries++) refusal = await write();
    expect(refusal).toMatchObject({ why: "disk full", happened: "no" });
    expect((await client.list("key/")).length).toBe(written);
    expect(await write()).toMatchObject({ why: "disk full", happened: "no" });
    disk.isFull = false;
    await until(async () => (await write()) === null);
    expect((await client.list("key/")).length).toBe(written);
    expect(events.filter((kind) => kind.startsWith("space"))).toEqual(["space low", "space back"]);
    expect(replicas.failures).toEqual([]);
  });

  it("a replica is not ready while even its reserved space is unwritable (copy-on-write), and then recovers", async () => {
    let isFull = false;
    await using replicas = await LocalReplicas.start({
      replicas: 1,
      storage: {
        files: filesWith(nodeFiles, (file) => ({
          writeDurably: (bytes, offset) =>
            isFull ? Promise.reject(new DiskFullError("full")) : file.writeDurably(bytes, offset),
        })),
      },
    });
    await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile, timeoutMs: 60_000 });
    await client.put("key", "first");
    isFull = true;
    const put = client.put("key", "second").catch(() => undefined);
    const { host, port } = readReplicaConfiguration(replicas.cluster.replicaFiles.get(0)!).admin!;
    const health = async (): Promise<string> => (await fetch(`http://${host}:${port}/health/ready`)).text();
    await expect.poll(health, { interval: 250 }).toBe("not ready: the disk is full\n");
    expect(await (await fetch(`http://${host}:${port}/metrics`)).text()).toContain("quorate_is_leader 0");
    isFull = false;
    await put;
    await expect.poll(health).toBe("ready\n");
    await client.put("key", "third");
  });

  it("a replica with a nearly full disk transfers leadership to a replica that has space, so that no write fails", async () => {
    let full: number | null = null;
    const events: string[] = [];
    await using replicas = await LocalReplicas.start({
      storage: {
        segmentBytes,
        files: {
          ...nodeFiles,
          open: async (path) => {
            const file = await nodeFiles.open(path);
            const isFull = () => full !== null && path.includes(`replica-${full}`);
            return fileWith(file, {
              reserve: (offset, length) =>
                isFull() ? Promise.reject(new DiskFullError("full")) : file.reserve(offset, length),
            });
          },
        },
      },
      onEvent: ({ kind }) => events.push(kind),
    });
    await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
    await client.put("key", "first");
    const leaderNow = () => Math.max(...[...replicas.servers.values()].map((server) => server.status().leader ?? -1));
    const first = leaderNow();
    full = first;
    const value = Buffer.alloc(1_024, "x");
    for (let written = 0; written < 400 && leaderNow() === first; written++) await client.put("key", value);
    expect(events).toContain("space low");
    expect(leaderNow()).not.toBe(first);
    await client.put("key", "last");
    const status = await client.connection.status();
    expect([...status].filter(([, report]) => report?.spaceLow === true).map(([id]) => id)).toEqual([first]);
    expect(replicas.failures).toEqual([]);
  });
});
