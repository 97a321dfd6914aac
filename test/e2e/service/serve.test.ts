import { getEventListeners, once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { replicate } from "../../../src/course/service-scenarios/replication/replicate.ts";
import { KeyValueClient, readClusterFile, ServiceConnection } from "../../../src/entries/client.ts";
import { issueCertificates, NodeHost, ReplicaServer, serve } from "../../../src/entries/node.ts";
import { freePorts, makeLocalCluster, readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { executedByAll } from "../../support/executed.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-serve-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The query takes no argument, which checks that `serve` accepts such a state machine's type. */
const counter = (version = 1) =>
  replicate({
    name: "counter",
    version,
    init: () => ({ count: 0 }),
    apply(state, by: number | string) {
      if (typeof by === "string") throw new Error("a number was expected");
      state.count += by;
      return state.count;
    },
    query: (state) => state.count,
  });

const clusterOf = (name: string, replicas = 1) =>
  makeLocalCluster({ directory: join(folder, name), cluster: "test", replicas, open: true });

describe("serve", () => {
  let written = "";
  beforeEach(() => {
    written = "";
    vi.spyOn(process.stderr, "write").mockImplementation((text) => {
      written += String(text);
      return true;
    });
  });
  afterEach(() => void vi.restoreAllMocks());

  it("reports state machine errors on stderr, or to onEvent if it is given", async () => {
    const { replicaFiles, clusterFile } = await clusterOf("reports");
    const config = replicaFiles.get(0)!;
    await using client = await ServiceConnection.open<number | string, number, null, number>({
      cluster: clusterFile,
    });
    {
      await using _server = await serve(counter(), { config });
      await expect(client.execute("one")).rejects.toMatchObject({ why: "machine failed" });
      expect(written).toMatch(
        /^\d{4}-\S+Z ERROR replica 0: the state machine failed: a number was expected \(at .*\)\n$/m,
      );
    }
    written = "";
    const kinds: string[] = [];
    await using _server = await serve(counter(), { config, onEvent: ({ kind }) => kinds.push(kind) });
    await expect(client.execute("one")).rejects.toMatchObject({ why: "machine failed" });
    expect(kinds).toContain("machine failed");
    expect(written).toBe("");
  });

  it("prints the alarm when replicas diverge", async () => {
    const { replicaFiles, clusterFile } = await clusterOf("dice", 3);
    const dice = replicate(
      executedByAll({
        name: "dice",
        version: 1,
        init: () => ({ sum: 0 }),
        apply: (state) => {
          state.sum += Math.random();
          return state.sum;
        },
        query: (state) => state.sum,
      }),
      { hashEvery: 2 },
    );
    const isAlarm = (): boolean => /ERROR replica \d: ALARM: the state of replica/.test(written);
    const servers = await Promise.all([...replicaFiles.values()].map((config) => serve(dice, { config })));
    await using client = await ServiceConnection.open<null, number, null, number>({ cluster: clusterFile });
    while (!isAlarm()) {
      await client.execute(null);
      await sleep(5);
    }
    expect(isAlarm()).toBe(true);
    await Promise.all(servers.map((server) => server.close()));
  });

  it.each(["peer", "client", "admin"] as const)("can be retried after its %s port was taken", async (kind) => {
    const config = readReplicaConfiguration((await clusterOf(kind)).replicaFiles.get(0)!);
    const { host, port } = kind === "admin" ? config.admin! : config.members[0]![kind];
    const other = createServer().listen(port, host);
    await once(other, "listening");
    await expect(serve(counter(), { config })).rejects.toMatchObject({ code: "LISTEN" });
    await once(other.close(), "close");
    await using server = await serve(counter(), { config });
    expect(server.clientAddress).toEqual(config.members[0]!.client);
  });

  it("adds one listener to a signal, however many replicas use it", async () => {
    const config = (await clusterOf("signal")).replicaFiles.get(0)!;
    const { signal } = new AbortController();
    for (let starts = 0; starts < 3; starts++) await (await serve(counter(), { config, signal })).close();
    expect(getEventListeners(signal, "abort")).toHaveLength(1);
  });

  it("rejects without exiting if the snapshot on disk has a newer version", async () => {
    const executed = (version: number) => replicate(executedByAll(counter(version).machine));
    const { replicaFiles, clusterFile } = await clusterOf("versions");
    const config = replicaFiles.get(0)!;
    writeFileSync(config, JSON.stringify({ ...JSON.parse(readFileSync(config, "utf8")), snapshotEvery: 10 }));
    {
      await using server = await serve(executed(2), { config });
      await using client = await ServiceConnection.open<number, number, null, number>({ cluster: clusterFile });
      while (server.status().snapshot === 0) await client.execute(1);
    }
    await expect(serve(executed(1), { config })).rejects.toMatchObject({
      code: "SNAPSHOT_VERSION",
      message: expect.stringContaining("version 2; this replica runs counter, version 1"),
    });
    await using _server = await serve(executed(2), { config });
    await using client = await ServiceConnection.open<number, number, null, number>({ cluster: clusterFile });
    expect(await client.query(null)).toBeGreaterThan(0);
  });
});

describe("a wrong argument of a caller in JavaScript", () => {
  const machine = { name: "x", version: 1, init: () => ({}), apply: () => 0, query: () => 0 };
  const { query: _query, ...withoutQuery } = machine;
  const cases: readonly (readonly [string, (...args: never[]) => unknown, readonly unknown[], string])[] = [
    ["no options", KeyValueClient.open, [], 'write KeyValueClient.open({ cluster: "cluster.json" })'],
    [
      "a path instead of options",
      KeyValueClient.open,
      ["cluster.json"],
      'the argument must be an object, not "cluster.json"',
    ],
    ["no cluster", ServiceConnection.open, [{}], "cluster must be the path of a file"],
    ["a time as text", ServiceConnection.open, [{ cluster: "a", timeoutMs: "5" }], "timeoutMs must be a number"],
    ["half a cluster", ServiceConnection.open, [{ cluster: { cluster: "a" } }], "members must be an array"],
    ["nothing to serve", serve, [], "serve: the argument must be an object, not undefined"],
    [
      "no options of serve",
      serve,
      [replicate(machine)],
      'serve(replicatedService(machine), { config: "replica-0.json" })',
    ],
    [
      "a path instead of options of serve",
      serve,
      [replicate(machine), "a.json"],
      'the argument must be an object, not "a.json"',
    ],
    [
      "half a configuration",
      serve,
      [replicate(machine), { config: { member: 0 } }],
      "cluster must be a non-empty string",
    ],
    [
      "a bare state machine",
      serve,
      [machine, { config: "a" }],
      "what replicatedService returns, not the state machine itself",
    ],
    ["no options of a server", ReplicaServer.start, [], "ReplicaServer.start: the argument must be an object"],
    ["no state machine", replicate, [], 'replicate({ name: "counter", version: 1, init, apply, query })'],
    ["a state machine without queries", replicate, [withoutQuery], "query must be a function, not undefined"],
    ["no directory for a cluster", makeLocalCluster, [{ replicas: 3 }], "directory must be the path of a directory"],
    ["no number of ports", freePorts, [], "freePorts: the argument must be a whole number from 0, not undefined"],
    ["no plan of certificates", issueCertificates, [], "issueCertificates({ cluster:"],
    ["no host", NodeHost.start, [{}], "NodeHost.start: stack must be an object"],
    ["no cluster file", readClusterFile, [], "readClusterFile: the argument must be the path of a file"],
    ["no path", readReplicaConfiguration, [], "readReplicaConfiguration: the argument must be the path of a file"],
  ];

  it.each(cases)("%s: the error explains the correct argument", async (_name, call, args, sentence) => {
    const told = (async () => call(...(args as never[])))();
    await expect(told).rejects.toMatchObject({ code: "ARGUMENT" });
    await expect(told).rejects.toThrow(sentence);
  });
});
