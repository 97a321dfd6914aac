import { once } from "node:events";
import { afterAll, beforeAll, describe, expect, expectTypeOf, it } from "vitest";
import {
  compare,
  connect,
  type Entry,
  type KeyValueClient,
  op,
  type StoreOperation,
  type Watch,
} from "../../../src/service/client/index.ts";
import { type KeyValueAnswer, keyValueMachine } from "../../../src/service/store/index.ts";
import { LocalReplicas } from "./local-replicas.ts";

let local: LocalReplicas;
let kv: KeyValueClient;
const open = () => connect({ cluster: local.cluster.clusterFile, timeoutMs: 60_000 });
const long = { ttlMs: 600_000 };
const text = (bytes: Uint8Array | undefined) => (bytes === undefined ? "-" : Buffer.from(bytes).toString());

const firstEvents = async (watch: Watch, count: number): Promise<string[]> => {
  const seen: string[] = [];
  for await (const { key, entry } of watch) if (seen.push(`${text(key)}=${text(entry?.value)}`) === count) break;
  return seen;
};

const queueLength = (name: string) => expect.poll(async () => (await kv.range({ prefix: `_locks/${name}/` })).count);

beforeAll(async () => {
  local = await LocalReplicas.start();
  kv = await open();
});

afterAll(async () => {
  await kv.close();
  await local[Symbol.asyncDispose]();
  expect(local.failures).toEqual([]);
});

describe("watches and old revisions", () => {
  it("the first watch of a cluster sees writes that were made right after the call", async () => {
    const watch = kv.watch({ prefix: "w/" });
    await Promise.all([kv.put("w/a", "1"), kv.put("other", "x"), kv.put("w/a", "2"), kv.delete("w/a")]);
    expect(await firstEvents(watch, 3)).toEqual(["w/a=1", "w/a=2", "w/a=-"]);
  });

  it("compacted and future revisions give typed errors", async () => {
    const [first, second] = [await kv.put("c", "1"), await kv.put("c", "2")];
    expect(text((await kv.range("c", { revision: first })).entries[0]?.value)).toBe("1");
    await kv.compact(second);
    const compacted = { code: "COMPACTED", oldestRevision: second };
    await expect(kv.range("c", { revision: first })).rejects.toMatchObject(compacted);
    await expect(firstEvents(kv.watch("c", { fromRevision: first }), 1)).rejects.toMatchObject(compacted);
    await expect(firstEvents(kv.watch("c", { fromRevision: second + 2 }), 1)).rejects.toMatchObject({
      why: "future revision",
    });
    expect(await firstEvents(kv.watch("c", { fromRevision: second }), 1)).toEqual(["c=2"]);
  });

  it("a watch reader that falls behind its buffer misses no event", async () => {
    const watch = kv.watch("large");
    for (let at = 0; at < 8; at++) await kv.put("large", new Uint8Array(1_000_000).fill(at));
    const seen: number[] = [];
    for await (const { entry } of watch) if (seen.push(entry!.value[0]!) === 8) break;
    expect(seen).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  });

  it("an abort signal ends a watch's iteration", async () => {
    expect(await firstEvents(kv.watch("quiet", { signal: AbortSignal.timeout(50) }), 1)).toEqual([]);
  });
});

describe("transactions", () => {
  it("transactions return typed results of the branch that ran", async () => {
    const create = kv
      .transaction()
      .if(compare.missing("t"))
      .andThen(op.put("t", "1"), op.delete("none"))
      .orElse(op.get("t"));
    expect(await create.commit()).toMatchObject({ succeeded: true, results: [undefined, 0] });
    const again = await create.commit();
    if (!again.succeeded) expectTypeOf(again.results).toEqualTypeOf<[Entry | null]>();
    expect(again).toMatchObject({ succeeded: false, results: [{ version: 1 }] });
  });

  it.each<[string, StoreOperation[]]>([
    ["lease ended", [op.put("u", "", { lease: 999_999 })]],
    ["future revision", [op.range("u", { revision: 999_999 })]],
    ["too many operations", Array.from({ length: 128 }, () => op.get("u"))],
  ])("transactions apply nothing if they fail with %s", async (why, rest) => {
    await expect(
      kv
        .transaction()
        .andThen(op.put("half", ""))
        .andThen(...rest)
        .commit(),
    ).rejects.toMatchObject({ why });
    expect(await kv.get("half")).toBeNull();
  });

  it("deleteRange deletes nothing for an empty range, and rejects a misspelt bound", async () => {
    await kv.put("z", "");
    expect(await kv.deleteRange({ from: "a", to: "\0" })).toMatchObject({ deleted: 0 });
    await expect(kv.deleteRange({ from: "a", end: "b" } as never)).rejects.toMatchObject({ code: "ARGUMENT" });
  });
});

describe("leases, locks and elections", () => {
  it("disposing a lease deletes its keys, except those that were put again without it", async () => {
    const lease = await kv.lease(long);
    for (const key of ["l/a", "l/b"]) await kv.put(key, "", { lease });
    await kv.put("l/b", "");
    await expect(kv.put("l/c", "", lease)).rejects.toMatchObject({ code: "ARGUMENT" });
    expect(await kv.get("l/a")).toMatchObject({ lease: lease.id });
    expect(lease).toMatchObject({ ...long, isHeld: true });
    await using standard = await kv.lease();
    expect(standard.ttlMs).toBe(10_000);
    await lease[Symbol.asyncDispose]();
    expect((await kv.list("l/")).map(({ key }) => text(key))).toEqual(["l/b"]);
    expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
  });

  it("a lock passes to the next waiter, skipping one that aborted", async () => {
    const first = await kv.lock("m", long);
    const quit = new AbortController();
    const second = kv.lock("m", { ...long, signal: quit.signal });
    const third = kv.lock("m", long).then((lock) => ({ lock, overlaps: first.isHeld }));
    await queueLength("m").toBe(3);
    quit.abort(new Error("gave up"));
    await expect(second).rejects.toThrow("gave up");
    expect(await kv.tryLock("m", long)).toBeNull();
    await queueLength("m").toBe(2);
    await first.release();
    const { lock, overlaps } = await third;
    expect([overlaps, lock.token > first.token]).toEqual([false, true]);
    await expect(first.put("fenced", "")).rejects.toMatchObject({ code: "LOCK_LOST" });
    expect(await lock.put("fenced", "")).toBeGreaterThan(lock.token);
  });

  it("the locks n and n/1 are independent, and a holder is notified when its lease is revoked", async () => {
    const inner = await kv.lock("n/1", long);
    expect(await kv.tryLock("n", long)).not.toBeNull();
    await Promise.all([once(inner.signal, "abort"), kv.leases.revoke(inner.lease)]);
    expect(inner.signal.reason).toMatchObject({ code: "LOCK_LOST" });
  });

  it("observers follow an election, and closing a client ends its leadership, watches and waits", async () => {
    const leaders = kv.observe("e")[Symbol.asyncIterator]();
    const next = async () => text((await leaders.next()).value?.value);
    expect(await next()).toBe("-");
    const other = await open();
    const watch = other.watch("quiet");
    const leadership = await other.elect("e", "one", long);
    const waiting = other.elect("e", "never", long).catch((error: unknown) => error);
    expect(await next()).toBe("one");
    await leadership.proclaim("two");
    expect(await next()).toBe("two");
    expect([leadership.name, (await kv.leader("e"))!.token]).toEqual(["e", leadership.token]);
    await other.close({ drainMs: 30_000 });
    expect([await next(), leadership.isHeld, await firstEvents(watch, 1)]).toEqual(["-", false, []]);
    expect(await waiting).toMatchObject({ code: "CLIENT_CLOSED" });
  });
});

it("connect takes its types from the state machine", async () => {
  await using client = await connect(keyValueMachine(), { cluster: local.cluster.clusterFile });
  const answer = await client.execute({ kind: "put", key: "typed", value: "" });
  expectTypeOf(answer).toEqualTypeOf<KeyValueAnswer>();
  expect(answer.kind).toBe("done");
});
