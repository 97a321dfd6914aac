import { afterAll, beforeAll, expect, it } from "vitest";
import { connect, type KeyValueCache, type KeyValueClient, op } from "../../../src/service/client/index.ts";
import { readClusterFile } from "../../../src/service/wire/index.ts";
import { CuttingProxy } from "../../chaos/harness/cutting-proxy.ts";
import { LocalReplicas } from "./local-replicas.ts";

let local: LocalReplicas;
let kv: KeyValueClient;
const text = (bytes: Uint8Array) => Buffer.from(bytes).toString();
const contentOf = (cache: KeyValueCache) => cache.list().map(({ key, value }) => `${text(key)}=${text(value)}`);
const soon = <T>(read: () => T) => expect.poll(read);

beforeAll(async () => {
  local = await LocalReplicas.start({ replicas: 1 });
  kv = await connect({ cluster: local.cluster.clusterFile, timeoutMs: 60_000 });
});

afterAll(async () => {
  await kv.close();
  await local[Symbol.asyncDispose]();
  expect(local.failures).toEqual([]);
});

/** A client whose connection the test can cut. */
const proxied = async () => {
  const file = readClusterFile(local.cluster.clusterFile);
  const proxy = await CuttingProxy.open(file.members[0]!.client.port);
  const members = [{ id: 0, client: { host: "127.0.0.1", port: proxy.port } }];
  const client = await connect({ cluster: { ...file, members }, timeoutMs: 60_000 });
  return { proxy, client, [Symbol.asyncDispose]: () => client.close().finally(() => proxy.close()) };
};

it("a cache shows whole revisions, and sync waits for earlier writes", async () => {
  await kv.put("c/b", "0");
  const states: string[] = [];
  await using cache: KeyValueCache = await kv.cache("c/", { onChange: () => states.push(contentOf(cache).join()) });
  expect([cache.size, cache.isConnected, cache.get("c/a")]).toEqual([1, true, null]);
  await kv.transaction().andThen(op.put("c/a", "1"), op.delete("c/b"), op.put("c/c", "1")).commit();
  const revision = await kv.put("other", "");
  await cache.sync();
  expect([states, cache.revision]).toEqual([["c/a=1,c/c=1"], revision]);
  cache.close();
  await expect(cache.sync()).rejects.toThrow("the cache was closed");
  await expect(kv.cache("c/", { signal: AbortSignal.abort("stop") })).rejects.toBe("stop");
});

it("a cache names the changed keys, sorts its entries, and stops when it is disposed", async () => {
  const changes: string[][] = [];
  const cache = await kv.cache("d/", { onChange: (keys) => changes.push(keys.map(text)) });
  for (const write of [
    op.put("d/z", "1"),
    op.put("d/z", "2"),
    op.put("d/m", ""),
    op.put("d/a", ""),
    op.delete("d/m"),
  ]) {
    await kv.transaction().andThen(write).commit();
    await cache.sync();
  }
  expect(changes).toEqual([["d/z"], ["d/z"], ["d/m"], ["d/a"], ["d/m"]]);
  expect([cache.size, cache.get("d/z"), cache.list()]).toEqual([2, await kv.get("d/z"), await kv.list("d/")]);
  await expect(cache.sync({ signal: AbortSignal.abort("stop") })).rejects.toBe("stop");
  expect(cache.signal.aborted).toBe(false);
  await cache[Symbol.asyncDispose]();
  expect([cache.signal.aborted, cache.isConnected]).toEqual([true, false]);
});

it("a watch gives whole events, as its options select them, and only to one reader", async () => {
  const fromRevision = await kv.put("e", "1");
  const first = await kv.get("e");
  await kv.put("e", "2");
  const second = await kv.get("e");
  await kv.delete("e");
  const events = [
    { kind: "put", entry: first },
    { kind: "put", entry: second },
    { kind: "delete", entry: null },
  ].map((event, at) => ({ ...event, key: first!.key, revision: fromRevision + at }));
  for (const [options, expected] of [
    [{}, events],
    [{ previous: true }, events.map((event, at) => ({ ...event, previous: [null, first, second][at] }))],
    [{ only: "put" }, events.slice(0, 2)],
    [{ only: "delete" }, events.slice(2)],
  ] as const) {
    const watch = kv.watch("e", { fromRevision, ...options });
    const seen = [];
    for await (const batch of watch.batches()) {
      seen.push(...batch.events);
      if (batch.revision >= fromRevision + 2) break;
      watch.requestProgress();
    }
    expect([await watch.started, seen, watch.isConnected]).toEqual([fromRevision, expected, false]);
    await expect(watch[Symbol.asyncIterator]().next()).rejects.toThrow("can be read only once");
  }
  await using now = kv.watch("e");
  expect(await now.started).toBe((await kv.range("e")).revision + 1);
});

it("after an outage that outlasts a lease and the history, a cache reloads and a registration returns", async () => {
  await using cut = await proxied();
  for (const key of ["r/kept", "r/gone", "r/again"]) await kv.put(key, "0");
  const [connected, registered, changed]: [boolean[], boolean[], string[]] = [[], [], []];
  const cache = await cut.client.cache("r/", {
    onChange: (keys) => changed.push(...keys.map(text)),
    onConnectionChange: (isConnected) => connected.push(isConnected),
  });
  const own = await cut.client.register("me", "up", { ttlMs: 2_000, onChange: (is) => registered.push(is) });
  await cache.sync();
  cut.proxy.cut("silent");
  await soon(() => [cache.isConnected, own.isRegistered]).toEqual([false, false]);
  await soon(() => kv.get("me")).toBe(null);
  await kv.delete("r/gone");
  await kv.put("r/again", "0");
  await kv.compact(await kv.put("r/new", "1"));
  cut.proxy.heal();
  await soon(() => [cache.isConnected, own.isRegistered]).toEqual([true, true]);
  expect([contentOf(cache), changed]).toEqual([
    ["r/again=0", "r/kept=0", "r/new=1"],
    ["r/again", "r/new", "r/gone"],
  ]);
  expect([connected.slice(0, 2), registered.slice(0, 2)]).toEqual([
    [false, true],
    [false, true],
  ]);
  await cut.client.close();
  await soon(() => [cache.signal.reason?.code, own.signal.reason?.code]).toEqual(["CLIENT_CLOSED", "CLIENT_CLOSED"]);
  await soon(() => kv.get("me")).toBe(null);
});

it("a registration returns after its lease is revoked or its key deleted, until it is released", async () => {
  const changes: boolean[] = [];
  const own = await kv.register("s", "up", { ttlMs: 600_000, onChange: (is) => changes.push(is) });
  const first = (await kv.get("s"))!.lease!;
  expect([own.isRegistered, own.signal.aborted, (await kv.leases.inspect(first))!.ttlMs]).toEqual([
    true,
    false,
    600_000,
  ]);
  await kv.leases.revoke(first);
  await soon(async () => ((await kv.get("s"))?.lease ?? first) !== first).toBe(true);
  const { lease } = (await kv.get("s"))!;
  await kv.put("s", "overwritten", { lease: lease! });
  await kv.delete("s");
  await soon(() => changes).toEqual([false, true, false, true]);
  expect(await kv.get("s")).toMatchObject({ lease, value: new TextEncoder().encode("up") });
  await own[Symbol.asyncDispose]();
  expect([await kv.get("s"), own.isRegistered, own.signal.aborted, changes.length]).toEqual([null, false, true, 4]);
  const leases = await kv.leases.list();
  await expect(kv.register("", "up")).rejects.toMatchObject({ why: "empty key" });
  await expect(kv.register("s", "up", { signal: AbortSignal.abort("stop") })).rejects.toBe("stop");
  expect((await kv.leases.list()).filter((lease) => !leases.includes(lease))).toEqual([]);
});

it("a reader that starts after 12 MB of events gets them all, and delays no other watch", async () => {
  const [slow, other] = [kv.watch("big"), kv.watch("small")];
  await Promise.all([slow.started, other.started]);
  const revisions: number[] = [];
  for (let count = 0; count < 24; count++) revisions.push(await kv.put("big", new Uint8Array(500_000)));
  await kv.put("small", "");
  for await (const _event of other) break;
  const seen: number[] = [];
  for await (const { revision } of slow) if (seen.push(revision) === revisions.length) break;
  expect(seen).toEqual(revisions);
});

it("a watch on a replica that has lost its quorum reports it, and resumes afterwards", async () => {
  await using three = await LocalReplicas.start({ replicas: 3 });
  await using client = await connect({ cluster: three.cluster.clusterFile, timeoutMs: 60_000 });
  const watch = client.watch("k");
  await soon(() => watch.isConnected).toBe(true);
  const followers = [...three.servers].filter(([, server]) => server.status().role !== "leader").map(([id]) => id);
  for (const id of followers) await three.stopOne(id);
  await soon(() => watch.isConnected).toBe(false);
  await three.startOne(followers[0]!);
  const revision = await client.put("k", "");
  expect((await watch[Symbol.asyncIterator]().next()).value).toMatchObject({ revision });
  expect(watch.isConnected).toBe(true);
});
