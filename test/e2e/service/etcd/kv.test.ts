import Long from "long";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { EtcdClient } from "../../../support/etcd-client.ts";
import { LocalReplicas } from "../local-replicas.ts";

const bytes = (text: string) => Buffer.from(text);
const under = (prefix: string) => ({ key: bytes(`${prefix}/`), range_end: bytes(`${prefix}0`) });

let local: LocalReplicas;
let clients: EtcdClient[];
let client: EtcdClient;

beforeAll(async () => {
  local = await LocalReplicas.start({ etcd: "plain" });
  clients = [0, 1, 2].map((id) => EtcdClient.of(local.cluster, id));
  client = clients[0]!;
});

afterAll(async () => {
  for (const each of clients) each[Symbol.dispose]();
  await local[Symbol.asyncDispose]();
});

describe("KV", () => {
  it("lets a serializable read see the writes that its replica has answered", async () => {
    for (const [id, each] of clients.entries())
      for (let count = 0; count < 20; count++) {
        const value = bytes(`${id} ${count}`);
        await each.call("Put", { key: bytes("own/a"), value });
        const keys = count % 2 === 0 ? under("own") : { key: bytes("own/a") };
        expect((await each.call("Range", { ...keys, serializable: true })).kvs[0]!.value).toEqual(value);
      }
  });

  it("returns a range of many parts as one response, or as a stream whose last message has the count", async () => {
    const keys = Array.from({ length: 2_560 }, (_, at) => `many/${String(at).padStart(4, "0")}`);
    for (let at = 0; at < keys.length; at += 128)
      await client.call("Txn", {
        success: keys.slice(at, at + 128).map((key) => ({ request_put: { key: bytes(key) } })),
      });
    const request = { ...under("many"), limit: 2_500 };
    const { kvs, more, count } = await client.call("Range", request);
    expect([kvs.map(({ key }) => String(key)), more, count.toNumber()]).toEqual([keys.slice(0, 2_500), true, 2_560]);
    const call = client.open("RangeStream").send(request).end();
    const parts = [];
    for (let part = await call.next(); part !== null; part = await call.next()) parts.push(part.range_response!);
    expect(parts.flatMap((part) => part.kvs)).toEqual(kvs);
    expect(parts.map((part) => [part.header !== null, part.more, part.count.toNumber()]).slice(-2)).toEqual([
      [false, false, 0],
      [true, true, 2_560],
    ]);
  });

  it("gives each operation of a transaction the revision that it saw", async () => {
    const key = bytes("seen");
    const success = [{ request_range: { key } }, { request_put: { key } }, { request_range: { key } }];
    const { header, responses } = await client.call("Txn", { success });
    const revision = header!.revision.toNumber();
    const seen = responses.map((each) => (each.response_put ?? each.response_range)!.header!.revision.toNumber());
    expect(seen).toEqual([revision - 1, revision, revision]);
  });
});

describe("Lease", () => {
  it("counts the time to live down, and keeps the granted one", async () => {
    const { ID } = await client.call("LeaseGrant", { TTL: 600 });
    const read = () => client.call("LeaseTimeToLive", { ID });
    await expect.poll(async () => (await read()).TTL.toNumber()).toBeLessThan(600);
    const { TTL, grantedTTL } = await read();
    expect([TTL.toNumber() > 300, grantedTTL.toNumber()]).toEqual([true, 600]);
  });

  it("answers many renewals of one stream in their order, and an ended lease with 0", async () => {
    const ID = Long.fromString("-4611686018427387905");
    await client.call("LeaseGrant", { ID, TTL: 60 });
    const call = clients[1]!.open("LeaseKeepAlive");
    const ids = Array.from({ length: 600 }, (_, at) => (at % 3 === 0 ? ID : Long.fromNumber(at)));
    for (const each of ids) call.send({ ID: each });
    call.end();
    const answers = [];
    for (let answer = await call.next(); answer !== null; answer = await call.next())
      answers.push(`${answer.ID} ${answer.TTL}`);
    expect(answers).toEqual(ids.map((each) => `${each} ${each === ID ? 60 : 0}`));
  });
});

it("a write whose outcome is unknown does not get a code that clients retry", async () => {
  const leaders = await Promise.all([0, 1, 2].map((id) => local.servers.get(id)!.status().role === "leader"));
  const leader = leaders.indexOf(true);
  await clients[leader]!.call("Put", { key: bytes("unknown") });
  await Promise.all([0, 1, 2].filter((id) => id !== leader).map((id) => local.stopOne(id)));
  const put = clients[leader]!.call("Put", { key: bytes("unknown") }).catch((error) => error);
  await expect.poll(() => local.servers.get(leader)!.status().waiting).toBe(1);
  const late = clients[leader]!.call("Put", { key: bytes("late") }, { "grpc-timeout": "200m" });
  await expect(late).rejects.toMatchObject({ code: 2, message: "context deadline exceeded" });
  await local.stopOne(leader);
  expect(await put).toMatchObject({ code: 2, message: "etcdserver: request timed out" });
});

it("a restarted replica reports its earlier revision, or that it has no leader", async () => {
  await using cluster = await LocalReplicas.start({ etcd: "plain" });
  const put = async () => {
    using before = EtcdClient.of(cluster.cluster);
    return (await before.call("Put", { key: bytes("a") })).header!.revision;
  };
  await put();
  const revision = await put();
  for (const id of [0, 1, 2]) await cluster.stopOne(id);
  await cluster.startOne(0);
  using after = EtcdClient.of(cluster.cluster);
  await expect(after.call("Status", {}, { "grpc-timeout": "50m" })).rejects.toThrow("deadline exceeded");
  expect((await after.call("Status", {})).errors).toEqual(["etcdserver: no leader"]);
  await cluster.startOne(1);
  await expect.poll(() => cluster.servers.get(0)!.status().leader).not.toBeNull();
  expect(await after.call("Status", {})).toMatchObject({ errors: [], header: { revision } });
});

it("a replica whose first call comes after the loss of the majority serves local reads, and times others out as reads", async () => {
  await using cluster = await LocalReplicas.start({ etcd: "plain" });
  using writer = EtcdClient.of(cluster.cluster, 1);
  for (let at = 0; at < 50; at++) await writer.call("Put", { key: bytes("a") });
  await expect.poll(() => cluster.servers.get(0)!.status().applied).toBeGreaterThan(50);
  for (const id of [1, 2]) await cluster.stopOne(id);
  using alone = EtcdClient.of(cluster.cluster);
  expect((await alone.call("Range", { key: bytes("a"), serializable: true })).kvs).toHaveLength(1);
  for (const method of ["LeaseTimeToLive", "LeaseLeases", "Alarm", "AuthStatus", "RoleList", "Leader"] as const)
    await expect(alone.call(method, {}, { "grpc-timeout": "20m" }), method).rejects.toMatchObject({ code: 4 });
  await expect(alone.call("RoleAdd", { name: "a" }, { "grpc-timeout": "20m" })).rejects.toMatchObject({ code: 2 });
});
