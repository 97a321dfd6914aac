import { once } from "node:events";
import { connect } from "node:net";
import { dirname } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { type CertificateFiles, issueCertificates } from "../../../../src/service/host/index.ts";
import { frameOf, prefixOf } from "../../../../src/service/server/frontends/etcd/grpc/framing.ts";
import { codecOf } from "../../../../src/service/server/frontends/etcd/schema/codec.ts";
import { configureEtcd } from "../../../../src/service/server/local-cluster/local-etcd.ts";
import { readClusterFile } from "../../../../src/service/wire/index.ts";
import { EtcdClient, etcdMetricsAt, etcdUrlIn } from "../../../support/etcd-client.ts";
import { ReplicaProcesses } from "../../processes/replica-processes.ts";
import { LocalReplicas } from "../local-replicas.ts";

const key = Buffer.from("a");

it.each([
  [6, 9_000],
  [600, 90],
])("%i connections with %i idle streams each can't use up the limit of calls", async (connections, streams) => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using other = EtcdClient.of(local.cluster);
  const watch = other.open("Watch").send({ create_request: { key } });
  await watch.next();
  const greedy = Array.from({ length: connections }, () => EtcdClient.of(local.cluster));
  const newest = [];
  for (const client of greedy)
    for (let at = 1; at <= streams; at++) {
      const call = client.open("Watch");
      if (at === streams) newest.push(call);
      if (at % 90 === 0) await client.call("Range", { key }).catch(({ code }) => expect(code).toBe(8));
    }
  await expect(newest[0]!.next()).rejects.toMatchObject({ code: 8, message: "etcdserver: too many requests" });
  expect((await etcdMetricsAt(etcdUrlIn(local.cluster)))["calls_pending"]).toBeLessThanOrEqual(50_000);
  await other.call("Put", { key });
  expect((await watch.next())!.events).toHaveLength(1);
  watch.cancel();
  for (const client of greedy) client[Symbol.dispose]();
  await expect.poll(() => etcdMetricsAt(etcdUrlIn(local.cluster))).toMatchObject({ calls_pending: 1 });
});

it("aborts calls when incomplete requests reach the limit of memory, and serves another client", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using greedy = EtcdClient.of(local.cluster);
  const incomplete = Buffer.concat([prefixOf(2_000_001), Buffer.alloc(2_000_000)]);
  // On a slow machine, incomplete puts would time out before they add up to the limit. A watch has no time limit.
  const calls = Array.from({ length: 300 }, () => greedy.open("Watch"));
  for (const { stream } of calls) await new Promise((resolve) => stream.write(incomplete, resolve));
  await expect(Promise.race(calls.map((call) => call.next()))).rejects.toThrow("pending messages exceed 512 MiB");
  const metrics = await etcdMetricsAt(etcdUrlIn(local.cluster));
  expect(metrics["pending_bytes"]).toBeLessThanOrEqual(512 * 1024 * 1024);
  expect(metrics["calls_aborted_total"]).toBeLessThan(100);
  using other = EtcdClient.of(local.cluster);
  await other.call("Put", { key, value: Buffer.alloc(1_000_000) });
});

it("sends only a few large writes without a majority, and reports the others as not applied", async () => {
  await using local = await LocalReplicas.start({ etcd: "plain" });
  using client = EtcdClient.of(local.cluster);
  await client.call("Put", { key });
  for (const id of [1, 2]) await local.stopOne(id);
  const value = Buffer.alloc(1_400_000);
  const puts = Array.from({ length: 40 }, () => client.call("Put", { key, value }).catch(({ code }) => code));
  const codes = await Promise.all(puts);
  expect(codes.filter((code) => code === 14).length).toBeGreaterThanOrEqual(20);
  expect(codes.filter((code) => code !== 14 && code !== 2)).toEqual([]);
});

it("keeps leases alive while 16 callers each keep 48 writes of 1 MiB pending", async () => {
  await using replicas = await ReplicaProcesses.start({}, 3, { later: [0, 1, 2] });
  const { cluster } = replicas;
  await configureEtcd(cluster, "tls");
  const directory = dirname((readClusterFile(cluster.clusterFile).security as CertificateFiles).authorityFile);
  const names = Array.from({ length: 16 }, (_, at) => `writer-${at}`);
  const { clients } = await issueCertificates({ cluster: "test", directory, members: [], clients: names });
  await Promise.all([0, 1, 2].map((id) => replicas.startOne(id)));
  using holder = EtcdClient.of(cluster);
  await holder.call("Put", { key });
  const writers = names.map((name) => EtcdClient.of(cluster, 0, clients.get(name)));
  onTestFinished(() => {
    for (const writer of writers) writer[Symbol.dispose]();
  });
  // The writers share one frame. Encoding 768 of them would stall the holder, which runs in this process too.
  const frame = frameOf(codecOf("PutRequest"), { key, value: Buffer.alloc(2 ** 20) });
  const written = writers.map(() => 0);
  let isOver = false;
  const write = async (at: number): Promise<void> => {
    while (!isOver) {
      const call = writers[at]!.open("Put");
      call.stream.end(frame);
      if ((await call.next().catch(() => null)) !== null) written[at]!++;
      call.cancel();
    }
  };
  const keepAlive = async (): Promise<boolean> => {
    const { ID } = await holder.call("LeaseGrant", { TTL: 3 });
    const renewals = holder.open("LeaseKeepAlive");
    for (let round = 0; round < 30; round++) {
      await sleep(500);
      if ((await renewals.send({ ID }).next())!.TTL.isZero()) return false;
    }
    return true;
  };
  const kept = Promise.all([keepAlive(), keepAlive(), keepAlive()]).finally(() => {
    isOver = true;
  });
  const putSmall = async (): Promise<void> => {
    while (!isOver) await Promise.all([holder.call("Put", { key }), sleep(100)]);
  };
  await holder.call("Put", { key });
  for (let at = 0; at < 16 * 48; at++) void write(at % 16);
  expect((await Promise.all([kept, putSmall()]))[0]).toEqual([true, true, true]);
  expect(written).not.toContain(0);
});

it("ends idle connections and slow requests, but not a quiet watch", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  const send = (request: string) => {
    const socket = connect(Number(new URL(etcdUrlIn(local.cluster)).port), "127.0.0.1");
    socket.write(request);
    return socket;
  };
  const post = (path: string, body: string, length = body.length): string =>
    `POST /v3/${path} HTTP/1.1\r\nHost: localhost\r\nContent-Length: ${length}\r\n\r\n${body}`;
  const watch = send(post("watch", '{"create_request":{"key":"YQ=="}}'));
  await once(watch, "data");
  using client = EtcdClient.of(local.cluster);
  const endless = expect(client.open("Put").next()).rejects.toThrow("not complete within 30 s");
  const requests = ["POST /v3/kv/put HTTP/1.1\r\nHo", post("kv/put", "{", 9), post("lease/leases", "")];
  const responses = await Promise.all(requests.map((request) => text(send(request))));
  expect(responses).toEqual([
    "",
    expect.stringContaining("not complete within 30 s"),
    expect.stringContaining("200 OK"),
  ]);
  await endless;
  expect(watch.destroyed).toBe(false);
  watch.destroy();
});

it("ends a watch as compacted at a revision that is too large for it, over gRPC and JSON", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using client = EtcdClient.of(local.cluster);
  const keys = { key, range_end: Buffer.from("b") };
  for (let at = 0; at < 140; at++)
    await client.call("Put", { key: Buffer.from(`a${at}`), value: Buffer.alloc(2 ** 20) });
  const start_revision = (await client.call("DeleteRange", keys)).header!.revision.toNumber();
  const call = client.open("Watch").send({ create_request: { ...keys, start_revision, prev_kv: true } });
  await call.next();
  const { canceled, events, compact_revision } = (await call.next())!;
  expect([canceled, events, compact_revision.toNumber()]).toEqual([true, [], start_revision + 1]);
  const create_request = { key: btoa("a"), range_end: btoa("b"), start_revision, prev_kv: true };
  const response = await fetch(`${etcdUrlIn(local.cluster)}/v3/watch`, {
    method: "POST",
    body: JSON.stringify({ create_request }),
  });
  let lines = "";
  for await (const chunk of response.body!) {
    lines += Buffer.from(chunk).toString();
    if (lines.split("\n").length > 2) break;
  }
  expect(lines).toContain(`"compact_revision":"${start_revision + 1}"`);
});

it("refuses a watch beyond the limit, and still serves its stream and other clients' reads", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using client = EtcdClient.of(local.cluster);
  const calls = Array.from({ length: 90 }, () => client.open("Watch"));
  await Promise.all(
    calls.map(async (call) => {
      for (let at = 0; at < 1_000; at++)
        expect((await call.send({ create_request: { key } }).next())!.canceled).toBe(false);
    }),
  );
  const call = calls[0]!;
  expect((await call.send({ create_request: { key } }).next())!.cancel_reason).toContain("too many requests");
  await client.call("Range", { key });
  await call.send({ cancel_request: { watch_id: 0 } }).next();
  expect(await call.send({ create_request: { key } }).next()).toMatchObject({ created: true, canceled: false });
});
