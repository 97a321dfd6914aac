import { expect, it } from "vitest";
import { frameOf, prefixOf } from "../../../../src/service/server/frontends/etcd/grpc/framing.ts";
import { codecOf } from "../../../../src/service/server/frontends/etcd/schema/codec.ts";
import { readClusterFile } from "../../../../src/service/wire/index.ts";
import { EtcdClient, etcdMetricsAt, etcdUrlIn } from "../../../support/etcd-client.ts";
import { LocalReplicas } from "../local-replicas.ts";

const key = Buffer.from("a");

it("serves another connection of the same user before a throttled backlog, and drops canceled writes", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using busy = EtcdClient.of(local.cluster);
  using other = EtcdClient.of(local.cluster);
  const [large, last] = [Buffer.from("large"), Buffer.from("last")];
  const metrics = () => etcdMetricsAt(etcdUrlIn(local.cluster));
  const comparing = (compared: Buffer, written: Buffer) => ({
    compare: [{ key: compared, target: 3, result: 3, value: key }],
    success: [{ request_put: { key: written } }],
  });
  await busy.call("Put", { key: large, value: Buffer.alloc(1024 * 1024) });
  let ended = 0;
  const count = (): number => ended++;
  for (let at = 0; at < 1_100; at++) busy.call("Txn", comparing(large, key)).then(count, count);
  const canceled = busy.open("Txn").send(comparing(large, last));
  canceled.end();
  await expect.poll(async () => (await metrics())["calls_total"]).toBeGreaterThan(1_102);
  canceled.cancel();
  const { ID } = await busy.call("LeaseGrant", { TTL: 60 });
  const renewal = other.open("LeaseKeepAlive").send({ ID });
  expect(Number((await renewal.next())!.TTL)).toBe(60);
  await other.call("Put", { key });
  await other.call("Txn", comparing(key, key));
  expect(ended).toBeLessThan(200);
  // The backlog is cheap from now on.
  await other.call("Put", { key: large });
  await expect.poll(() => ended).toBe(1_100);
  expect((await other.call("Range", { key: last })).kvs).toEqual([]);
});

it("serves small calls beside paused uploads, and large ones beside stalled uploads", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using stalled = EtcdClient.of(local.cluster);
  using other = EtcdClient.of(local.cluster);
  const metrics = () => etcdMetricsAt(etcdUrlIn(local.cluster));
  const value = Buffer.alloc(1024 * 1024);
  const incomplete = frameOf(codecOf("PutRequest"), { key, value }).subarray(0, -1);
  // Their windows together are far larger than that of their connection.
  const calls = Array.from({ length: 200 }, () => stalled.open("Put"));
  let uploaded = 0;
  for (const { stream } of calls) stream.write(incomplete, () => uploaded++);
  await stalled.call("Put", { key });
  await other.call("Put", { key, value });
  expect(uploaded).toBeLessThan(calls.length);
  // An upload that has lost its turn still succeeds.
  calls[0]!.stream.end(Buffer.of(0));
  expect(await calls[0]!.next()).toHaveProperty("header");
  for (const call of calls) call.cancel();
  await expect.poll(metrics).toMatchObject({ calls_pending: 1, pending_bytes: 0 });
});

it("refuses an upload that has waited for three quarters of its timeout, as not applied", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using client = EtcdClient.of(local.cluster);
  for (let at = 0; at < 30; at++) client.open("Put").stream.write(prefixOf(2_000_000));
  await client.call("Range", { key });
  const late = client.open("Put", { "grpc-timeout": "1S" });
  late.stream.write(prefixOf(2_000_000));
  await expect(late.next()).rejects.toMatchObject({ code: 14, message: "etcdserver: request timed out" });
});

it("lets long requests in JSON and HTTP wait behind stalled uploads, and then serves them", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using stalled = EtcdClient.of(local.cluster);
  // Connections take turns, three in half a second.
  const many = Array.from({ length: 24 }, () => EtcdClient.of(local.cluster));
  const stall = async (): Promise<void> => {
    for (const client of many) client.open("Put").stream.write(prefixOf(2_000_000));
    await Promise.all(many.map((client) => client.call("Range", { key })));
  };
  const value = Buffer.alloc(1024 * 1024, "v");
  const json = { method: "POST", body: JSON.stringify({ key: btoa("json"), value: value.toString("base64") }) };
  const jsonUrl = `${etcdUrlIn(local.cluster)}/v3/kv/put`;
  const { host, port } = readClusterFile(local.cluster.clusterFile).members[0]!.client;
  await stall();
  const hurried = await fetch(jsonUrl, { ...json, headers: { "grpc-timeout": "2S" } });
  expect(await hurried.json()).toEqual({ code: 14, message: "etcdserver: request timed out" });
  const puts = [fetch(jsonUrl, json), fetch(`http://${host}:${port}/kv/http`, { method: "PUT", body: value })];
  expect((await Promise.all(puts)).map(({ ok }) => ok)).toEqual([true, true]);
  for (const client of many) client[Symbol.dispose]();
  const { kvs } = await stalled.call("Range", { key, range_end: Buffer.from("z") });
  expect(kvs.map((one) => value.equals(one.value))).toEqual([true, true]);
});

it("answers a read before most of the large reads that another connection has sent earlier", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using busy = EtcdClient.of(local.cluster);
  using other = EtcdClient.of(local.cluster);
  const metrics = () => etcdMetricsAt(etcdUrlIn(local.cluster));
  await other.call("Put", { key, value: Buffer.alloc(1_000_000) });
  for (let at = 0; at < 300; at++) busy.open("Range").send({ key }).end();
  await expect.poll(async () => (await metrics())["calls_total"], { interval: 1 }).toBeGreaterThan(300);
  await other.call("Range", { key: Buffer.from("other") });
  expect((await metrics())["pending_bytes"]).toBeLessThan(200 * 1_000_000);
});

it("answers more ranges at once than may wait on connections of their own", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using client = EtcdClient.of(local.cluster);
  await client.call("Put", { key });
  const ranges = Array.from({ length: 300 }, () => client.call("Range", { key, range_end: Buffer.from("b") }));
  expect((await Promise.all(ranges)).map(({ kvs }) => kvs.length)).toEqual(ranges.map(() => 1));
});

it("ends a call at its grpc-timeout, even if its request is not complete", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using client = EtcdClient.of(local.cluster);
  for (const method of ["Put", "Watch"] as const)
    await expect(client.open(method, { "grpc-timeout": "20m" }).next()).rejects.toMatchObject({ code: 4 });
  await expect(client.call("Put", { key }, { "grpc-timeout": "soon" })).rejects.toMatchObject({ code: 3 });
  await client.call("Put", { key }, { "grpc-timeout": "99999999H" });
});

it("does not count /livez as a call", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  expect((await fetch(`${etcdUrlIn(local.cluster)}/livez`)).status).toBe(200);
  expect(await etcdMetricsAt(etcdUrlIn(local.cluster))).toMatchObject({ calls_total: 1 });
});
