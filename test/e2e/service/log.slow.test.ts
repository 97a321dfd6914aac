import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { KeyValueClient, ServiceConnection } from "../../../src/entries/client.ts";
import { holdingFiles } from "../../../src/service/host/files/holding-files.ts";
import { nodeFiles } from "../../../src/service/host/index.ts";
import { replicatedService } from "../../../src/service/replication/index.ts";
import {
  type AnyService,
  type ReplicaServerOptions,
  readReplicaConfiguration,
} from "../../../src/service/server/index.ts";
import { slowMsMin } from "../../../src/service/server/log/request-log.ts";
import { eventText, logText } from "../../../src/service/server/replica/event-text.ts";
import { keyValueMachine } from "../../../src/service/store/index.ts";
import { addressText } from "../../../src/service/wire/index.ts";
import { LocalReplicas } from "./local-replicas.ts";
import { commandAnswer } from "./transcript.ts";

/** The lines of all replicas, without the ports of clients. */
const recording = () => {
  const lines: string[] = [];
  const onEvent: NonNullable<ReplicaServerOptions["onEvent"]> = (event) =>
    void lines.push(logText(event)?.replace(/ \(from 127\.0\.0\.1:\d+\)/, " (from HOST)") ?? "");
  const has = (text: string) => expect.poll(() => lines.join("\n")).toContain(text);
  return { lines, onEvent, has };
};

/** One replica, with functions for its HTTP API and for etcd's JSON. */
const single = async (options: Partial<ReplicaServerOptions>) => {
  const replicas = await LocalReplicas.start({ replicas: 1, etcd: "plain", ...options });
  const { etcd, members } = readReplicaConfiguration(replicas.cluster.replicaFiles.get(0)!);
  const call = async (path: string, body: object) =>
    (
      await fetch(`http://${addressText(etcd!.address)}/v3/${path}`, { method: "POST", body: JSON.stringify(body) })
    ).json();
  return { replicas, call, client: members[0]!.client };
};

it("a planned restart of each replica, the leader among them, warns of nothing", async () => {
  const warnings: (string | null)[] = [];
  await using replicas = await LocalReplicas.start({
    open: false,
    onEvent: (event) => warnings.push(eventText(event)),
  });
  await using client = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile, timeoutMs: 60_000 });
  const awaitCluster = () => expect.poll(() => commandAnswer(replicas, "status --strict")).not.toContain("quorate:");
  await awaitCluster();
  await client.connection.transferLeadership(0);
  warnings.length = 0;
  for (const id of [0, 1, 2]) {
    await client.put("key", "value");
    await replicas.stopOne(id);
    await replicas.startOne(id);
    await awaitCluster();
  }
  // A busy machine may be slow, which is worth a warning.
  expect(warnings.filter((text) => text !== null && !/did not run|slow request|disk stalled/.test(text))).toEqual([]);
});

it("the log tells of a handover, a lost majority, its return, and changes of members", async () => {
  const { lines, onEvent, has } = recording();
  await using replicas = await LocalReplicas.start({ onEvent });
  await using operator = await ServiceConnection.open({ cluster: replicas.cluster.clusterFile });
  await operator.setAddress(3, { peer: "127.0.0.1:1", client: "127.0.0.1:2" });
  await has(`set the addresses of replica 3 to "127.0.0.1:1" for peers`);
  await operator.changeMembers({ learners: [3] });
  await has("an unidentified client asked to make replica 3 a learner: done (from HOST)");
  await has("the members are now voters 0, 1, 2 and learner 3");
  await expect(operator.transferLeadership(3)).rejects.toThrow();
  await has("an unidentified client asked to make replica 3 the leader: refused: ");

  const leaderOf = (): number => [...replicas.servers].find(([, server]) => server.status().role === "leader")![0];
  const first = leaderOf();
  lines.length = 0;
  await replicas.stopOne(first);
  for (const text of [
    "stopping, as requested",
    "hands the leadership over to replica",
    "is the leader in term",
    "stopped",
  ])
    await has(text);
  await has(`replica ${first} stops, as requested`);
  const second = leaderOf();
  await replicas.stopOne(second);
  await has(`lost its leader, replica ${second}`);
  lines.length = 0;
  await replicas.startOne(first);
  await has(`connected to replica ${first} again, after `);
  await has(" without a leader");
});

it("the log tells of access control without secrets, and a restart does not repeat it", async () => {
  const { lines, onEvent, has } = recording();
  await using replicas = await LocalReplicas.start({ replicas: 1, open: false, etcd: "plain", onEvent });
  const { etcd } = readReplicaConfiguration(replicas.cluster.replicaFiles.get(0)!);
  const call = (path: string, body: object) =>
    fetch(`http://${addressText(etcd!.address)}/v3/auth/${path}`, { method: "POST", body: JSON.stringify(body) });
  await call("user/add", { name: "root", password: "secret" });
  await call("user/grant", { user: "root", role: "root" });
  await call("enable", {});
  await call("authenticate", { name: "root", password: "secret too" });
  await call("authenticate", { name: "secret", password: "root" });
  await call("authenticate", { name: "root", password: "secret" });
  await call("user/delete", { name: "secret" });
  const cluster = replicas.cluster.clusterFile;
  {
    await using wrong = await KeyValueClient.open({ cluster, user: "root", password: "secret too" });
    await expect(wrong.get("a")).rejects.toThrow();
  }
  const aboutAccess = (): string[] => [...new Set(lines.filter((line) => /"root"|access|login|Auth/.test(line)))];
  expect(aboutAccess()).toEqual([
    'an unidentified client added user "root"',
    'an unidentified client granted role "root" to user "root"',
    "an unidentified client enabled access control",
    "etcd call AuthEnable of an unidentified client ended with OK (from HOST)",
    'login failed (etcd): wrong password for user "root" (from HOST)',
    "login failed (etcd): no such user has a password (from HOST)",
    "refused a change of access control (delete user) by an unidentified client: no user",
    'login failed (native): wrong password for user "root" (from HOST)',
  ]);
  expect(lines.join()).not.toContain("secret");

  await replicas.stopOne(0);
  lines.length = 0;
  await replicas.startOne(0);
  await using root = await KeyValueClient.open({ cluster, user: "root", password: "secret" });
  await root.put("a", "1");
  await has("start number 2");
  expect(lines.filter((line) => /added|granted|enabled|refused/.test(line))).toEqual([]);
});

it("a stalled disk makes slow requests in every front end, but a watch and a lock that wait are not slow", async () => {
  const { lines, onEvent, has } = recording();
  let syncMs = 0;
  const files = holdingFiles(nodeFiles, {
    parts: 1,
    get syncMs() {
      return syncMs;
    },
  });
  const { replicas, call, client } = await single({ onEvent, storage: { files } });
  await using _replicas = replicas;
  await using kv = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
  const watched = kv.watch("key")[Symbol.asyncIterator]().next();
  const { key } = (await call("lock/lock", { name: "YQ==" })) as { key: string };
  const locked = call("lock/lock", { name: "YQ==" });
  await sleep(2 * slowMsMin);
  syncMs = 1_500;
  await Promise.all([
    kv.put("key", "value"),
    call("lock/unlock", { key }),
    fetch(`http://${addressText(client)}/kv/key`, { method: "PUT", body: "value" }),
    has("disk stalled").then(() => (syncMs = 0)),
  ]);
  await Promise.all([watched, locked]);
  const kinds = lines.flatMap(
    (line) => /^slow request: (.*) of an unidentified client took .*\(from HOST\)/.exec(line)?.[1] ?? [],
  );
  expect(kinds).toEqual(
    expect.arrayContaining([expect.stringMatching(/^native (open|command)/), "etcd Unlock", "http PUT"]),
  );
  expect(kinds).not.toContain("etcd Lock");
  expect(lines.join()).not.toMatch(/\b(key|value)\b/);
  await has("disk recovered");
  const { admin } = readReplicaConfiguration(replicas.cluster.replicaFiles.get(0)!);
  const longestSync = async (): Promise<number> => {
    const page = await (await fetch(`http://${addressText(admin!)}/metrics?maxima=reset`)).text();
    return Number(/^quorate_sync_max_seconds (.*)/m.exec(page)![1]);
  };
  expect(await longestSync()).toBeGreaterThan(1);
  await expect.poll(longestSync).toBeLessThan(1);
});

it("a replica warns if the keys that fit into its quota would not fit into memory, and starts anyway", async () => {
  const { lines, onEvent } = recording();
  const service = replicatedService(keyValueMachine({ storeBytesMax: 2 ** 50 })) as AnyService;
  await using _replicas = await LocalReplicas.start({ replicas: 1, onEvent, service });
  expect(lines.join()).toContain("the store will refuse new ones before it reaches its quota");
});

it("the log tells of a full quota, of its end, and of a closed connection", async () => {
  const { onEvent, has } = recording();
  const service = replicatedService(keyValueMachine({ storeBytesMax: 100_000 })) as AnyService;
  const { replicas, client } = await single({ onEvent, service });
  await using _replicas = replicas;
  await using kv = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile });
  await kv.put("a", new Uint8Array(60_000));
  await expect(kv.put("b", new Uint8Array(60_000))).rejects.toMatchObject({ why: "no space" });
  await has("the store has refused a write for lack of space: it holds 60");
  await kv.delete("a");
  await kv.compact(await kv.put("c", "1"));
  await has("the store has room again");
  await once(connect(client).end("GET / HTTP/1.1\r\n\u0001\r\n\r\n").resume(), "close");
  await has("client refused: over HTTP: Parse Error: Invalid header token (from HOST)");
});
