import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import Long from "long";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { configureReplica } from "../../../../src/service/server/local-cluster/local-cluster.ts";
import { type EtcdCall, EtcdClient, etcdUrlIn } from "../../../support/etcd-client.ts";
import { LocalReplicas } from "../local-replicas.ts";

const bytes = (text: string) => Buffer.from(text);
const under = (prefix: string) => ({ key: bytes(`${prefix}/`), range_end: bytes(`${prefix}0`) });

let local: LocalReplicas;
let client: EtcdClient;
let other: EtcdClient;

beforeAll(async () => {
  local = await LocalReplicas.start({ etcd: "plain" });
  [client, other] = [EtcdClient.of(local.cluster, 0), EtcdClient.of(local.cluster, 1)];
});

afterAll(async () => {
  for (const each of [client, other]) each[Symbol.dispose]();
  await local[Symbol.asyncDispose]();
});

const put = async (key: string, value: string | Buffer = "") =>
  (await other.call("Put", { key: bytes(key), value: Buffer.from(value) })).header!.revision.toNumber();

const next = async (call: EtcdCall<"Watch">) => {
  const response = (await call.next())!;
  return {
    id: response.watch_id.toString(),
    revision: response.header!.revision.toNumber(),
    flags: (["created", "canceled", "fragment"] as const).filter((flag) => response[flag]).join(" "),
    reason: response.cancel_reason,
    compacted: response.compact_revision.toNumber(),
    events: response.events.map(({ type, kv }) => `${type === 0 ? "put" : "delete"} ${Buffer.from(kv!.key)}`),
    raw: response,
  };
};

const eventsOf = async (call: EtcdCall<"Watch">, count: number) => {
  const events: string[] = [];
  while (events.length < count) {
    const response = await next(call);
    expect(response.events).not.toEqual([]);
    events.push(...response.events);
  }
  return events;
};

describe("Watch", () => {
  it("begins after every write that another replica has answered, and outlasts the client's last request", async () => {
    const before = await put("now/a", "old");
    const call = client.open("Watch").send({ create_request: { ...under("now"), prev_kv: true } });
    expect(await next(call.end())).toMatchObject({ id: "0", revision: before, flags: "created" });
    const revision = await put("now/a", "new");
    const response = await next(call);
    expect(response).toMatchObject({ id: "0", revision, events: ["put now/a"] });
    expect(response.raw.events[0]!.prev_kv!.value).toEqual(bytes("old"));
    call.cancel();
  });

  it("answers its requests in their order, with etcd's reasons and 64-bit ids", async () => {
    const [key, wide] = [bytes("order"), Long.fromString("4611686018427387905")];
    const call = client.open("Watch");
    call.send({ create_request: { key, watch_id: 1 } }).send({ create_request: { key, watch_id: 1 } });
    call.send({ create_request: { key } }).send({ create_request: { key, range_end: key } });
    call.send({ create_request: { key } }).send({ create_request: { key, start_revision: -1 } });
    call.send({ create_request: { key, watch_id: wide } });
    call.send({ cancel_request: { watch_id: 77 } }).send({ cancel_request: { watch_id: wide } });
    const lines = [];
    while (lines.length < 8)
      lines.push(await next(call).then(({ id, flags, reason }) => `${id} ${flags} ${reason}`.trim()));
    expect(lines).toEqual([
      "1 created",
      "-1 created canceled mvcc: duplicate watch ID provided on the WatchStream",
      "0 created",
      "-1 created canceled mvcc: watcher range is empty",
      "2 created",
      "-1 created canceled etcdserver: mvcc: required revision has been compacted",
      `${wide} created`,
      `${wide} canceled`,
    ]);
    call.cancel();
  });

  it("waits for a future revision, and applies the filters", async () => {
    const start_revision = (await put("future/a")) + 2;
    const calls = [[], [0], [1], [0, 1]].map((filters) =>
      client.open("Watch").send({ create_request: { ...under("future"), start_revision, filters } }),
    );
    for (const call of calls) await next(call);
    await put("future/b");
    await put("future/c");
    await other.call("DeleteRange", { key: bytes("future/a") });
    const revision = await put("future/d");
    expect(await eventsOf(calls[0]!, 3)).toEqual(["put future/c", "delete future/a", "put future/d"]);
    expect(await eventsOf(calls[1]!, 1)).toEqual(["delete future/a"]);
    expect(await eventsOf(calls[2]!, 2)).toEqual(["put future/c", "put future/d"]);
    expect(await next(calls[3]!.send({ progress_request: {} }))).toMatchObject({ id: "-1", revision, events: [] });
    for (const call of calls) call.cancel();
  });

  it("keeps a large revision in one response, or in fragments that no other watch interrupts", async () => {
    for (let count = 0; count < 12; count++) await put(`large/${count}`, Buffer.alloc(400_000));
    const create_request = { ...under("large"), prev_kv: true };
    const whole = client.open("Watch").send({ create_request });
    const split = client.open("Watch");
    split.send({ create_request: { ...create_request, fragment: true } });
    split.send({ create_request: { ...create_request, fragment: true } });
    for (const call of [whole, split, split]) await next(call);
    await other.call("DeleteRange", under("large"));
    expect((await next(whole)).events).toHaveLength(12);
    const responses = [];
    while (responses.length < 8) responses.push(await next(split));
    const first = responses[0]!.id;
    expect(responses.map(({ id, flags, events }) => [id === first, flags, events.length])).toEqual(
      [true, false].flatMap((isFirst) => ["fragment", "fragment", "fragment", ""].map((flags) => [isFirst, flags, 3])),
    );
    for (const call of [whole, split]) call.cancel();
  });

  it("gives a large revision to many watches in turn, also while some of their clients do not read", async () => {
    for (let count = 0; count < 4; count++) await put(`turns/${count}`, Buffer.alloc(700_000));
    const create_request = { ...under("turns"), prev_kv: true };
    const calls = Array.from({ length: 6 }, () =>
      client.open("Watch").send({ create_request }).send({ create_request }),
    );
    for (const call of [...calls, ...calls]) await next(call);
    await other.call("DeleteRange", under("turns"));
    await put("turns/later");
    const expected = [...[0, 1, 2, 3].map((count) => `delete turns/${count}`), "put turns/later"];
    for (const call of calls.reverse()) {
      const events: Record<string, string[]> = { 0: [], 1: [] };
      while (Object.values(events).flat().length < 10)
        await next(call).then((each) => events[each.id]!.push(...each.events));
      expect(events).toEqual({ 0: expected, 1: expected });
      call.cancel();
    }
  });

  it("sends a revision in several steps, also while another watch keeps filling the stream", async () => {
    const keys = Array.from({ length: 12 }, (_, at) => `steps/${at + 10}`);
    for (const key of keys) await put(key, Buffer.alloc(1_000_000));
    const create_request = { ...under("steps"), prev_kv: true };
    const call = client
      .open("Watch")
      .send({ create_request })
      .send({ create_request: { key: bytes("noisy") } });
    for (const each of [call, call]) await next(each);
    const json = await fetch(`${etcdUrlIn(local.cluster)}/v3/watch`, {
      method: "POST",
      body: JSON.stringify({ create_request: { key: btoa("steps/"), range_end: btoa("steps0"), prev_kv: true } }),
    });
    await other.call("DeleteRange", under("steps"));
    let events: string[] = [];
    for (let puts = 0; events.length === 0; puts++) {
      expect(puts).toBeLessThan(40);
      await put("noisy", Buffer.alloc(1_200_000));
      for (let each = await next(call); each.id === "0"; each = await next(call)) events = each.events;
    }
    expect(events).toEqual(keys.map((key) => `delete ${key}`));
    const body = Readable.fromWeb(json.body as never);
    for await (const line of createInterface(body)) {
      const { result } = JSON.parse(line);
      if (result.created) continue;
      expect(result.events.map(({ kv }: { kv: { key: string } }) => atob(kv.key))).toEqual(keys);
      break;
    }
    body.destroy();
    call.cancel();
  });

  it("gives a client that has not read for a while every event, and progress only after them", async () => {
    const call = client.open("Watch").send({ create_request: under("slow") });
    await next(call);
    const keys = Array.from({ length: 60 }, (_, at) => `slow/${at}`);
    for (const key of keys) await put(key, Buffer.alloc(100_000));
    const revision = await put("elsewhere");
    await client.call("Range", { key: bytes("elsewhere") });
    call.send({ progress_request: {} });
    expect(await eventsOf(call, keys.length)).toEqual(keys.map((key) => `put ${key}`));
    expect(await next(call)).toMatchObject({ id: "-1", revision });
    call.cancel();
  });

  it("is created and then canceled if its start is compacted", async () => {
    const [start_revision, revision] = [await put("compacted"), await put("compacted")];
    await other.call("Compact", { revision });
    const call = client.open("Watch").send({ create_request: { key: bytes("compacted"), start_revision } });
    expect(await next(call)).toMatchObject({ id: "0", flags: "created" });
    expect(await next(call)).toMatchObject({ id: "0", flags: "canceled", compacted: revision, revision: 0 });
    call.cancel();
  });

  it("survives the loss of another replica, and with hasleader ends once a majority is lost", async () => {
    const create_request = { key: bytes("leader") };
    const [strict, patient] = [client.open("Watch", { hasleader: "true" }), client.open("Watch")];
    for (const call of [strict, patient]) await next(call.send({ create_request }));
    await local.stopOne(2);
    await put("leader");
    for (const call of [strict, patient]) expect((await next(call)).events).toEqual(["put leader"]);
    await local.stopOne(1);
    const noLeader = { code: 14, message: "etcdserver: no leader" };
    await expect(strict.next()).rejects.toMatchObject(noLeader);
    await expect(client.call("Range", create_request, { hasleader: "true" })).rejects.toMatchObject(noLeader);
    expect((await client.call("Range", { ...create_request, serializable: true })).kvs).toHaveLength(1);
    await local.startOne(1);
    await client.call("DeleteRange", create_request);
    expect((await next(patient)).events).toEqual(["delete leader"]);
  });
});

it("a quiet watch gets progress notifications at the interval of progressMs, if it has asked for them", async () => {
  await using single = await LocalReplicas.start({ replicas: 1, etcd: "plain", only: [] });
  const etcd = { address: new URL(etcdUrlIn(single.cluster)).host, progressMs: 100 };
  await configureReplica(single.cluster.replicaFiles.get(0)!, { etcd });
  using intervals = vi.spyOn(globalThis, "setInterval");
  await single.startOne(0);
  using own = EtcdClient.of(single.cluster);
  await own.call("Put", { key: bytes("other") });
  intervals.mockClear();
  const call = own.open("Watch");
  for (const progress_notify of [false, true])
    await next(call.send({ create_request: { key: bytes("quiet"), progress_notify } }));
  for (let count = 0; count < 2; count++)
    expect(await next(call)).toMatchObject({ id: "1", revision: 2, flags: "", events: [] });
  expect(intervals).toHaveBeenCalledWith(expect.any(Function), 100);
});
