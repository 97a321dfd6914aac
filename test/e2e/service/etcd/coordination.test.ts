import Long from "long";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { LockQueue } from "../../../../src/service/server/frontends/etcd/services/lock-queue.ts";
import { timedOut } from "../../../../src/service/server/frontends/etcd/statuses.ts";
import { EtcdClient } from "../../../support/etcd-client.ts";
import { LocalReplicas } from "../local-replicas.ts";

let local: LocalReplicas;
let clients: EtcdClient[];

beforeAll(async () => {
  local = await LocalReplicas.start({ etcd: "plain" });
  clients = [0, 1, 2].map((id) => EtcdClient.of(local.cluster, id));
});

afterAll(async () => {
  for (const client of clients) client[Symbol.dispose]();
  await local[Symbol.asyncDispose]();
});

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

const grant = async (ID: number): Promise<number> => {
  await clients[0]!.call("LeaseGrant", { ID, TTL: 600 });
  return ID;
};

const queueOf = async (name: Buffer): Promise<readonly string[]> => {
  const range = { key: Buffer.from(`${name}/`), range_end: Buffer.from(`${name}0`), sort_target: 2 };
  return (await clients[0]!.call("Range", range)).kvs.map(({ key }) => text(key));
};

describe("etcd's Lock service", () => {
  it("grants a lock in the order of arrival, also behind a key that a client wrote itself", async () => {
    const name = Buffer.from("order");
    const own = Buffer.from("order/ff");
    await clients[0]!.call("Put", { key: own, lease: await grant(255) });
    const granted: string[] = [];
    const waits: Promise<unknown>[] = [];
    for (const [at, client] of clients.entries()) {
      const lock = client.call("Lock", { name, lease: await grant(30 - at) });
      waits.push(lock.then(({ key }) => granted.push(text(key))));
      await expect.poll(() => queueOf(name)).toHaveLength(at + 2);
    }
    for (const [at, key] of (await queueOf(name)).slice(0, 3).entries()) {
      expect(granted).toHaveLength(at);
      await clients[1]!.call("Unlock", { key: Buffer.from(key) });
      await waits[at];
    }
    expect(granted).toEqual(["order/1e", "order/1d", "order/1c"]);
    expect(text((await clients[0]!.call("Lock", { name, lease: 28 })).key)).toBe("order/1c");
  });

  it("removes a waiter that cancels, and fails one whose lease ends, without granting the lock to the next", async () => {
    const name = Buffer.from("leave");
    await clients[0]!.call("Lock", { name, lease: await grant(1) });
    const waiters = [];
    for (const lease of [2, 3, 4]) {
      waiters.push(
        clients[lease % 3]!.open("Lock")
          .send({ name, lease: await grant(lease) })
          .end(),
      );
      await expect.poll(() => queueOf(name)).toHaveLength(lease);
    }
    let isGranted = false;
    const last = waiters[2]!.next().then(() => (isGranted = true));
    waiters[0]!.cancel();
    await expect.poll(() => queueOf(name)).toEqual(["leave/1", "leave/3", "leave/4"]);
    await clients[0]!.call("LeaseRevoke", { ID: 3 });
    await expect(waiters[1]!.next()).rejects.toMatchObject({ code: 2, message: "mutex: session is expired" });
    expect([await queueOf(name), isGranted]).toEqual([["leave/1", "leave/4"], false]);
    await clients[0]!.call("LeaseRevoke", { ID: 1 });
    await last;
  });

  it("grants a lease to a request without one, and refuses an unknown lease", async () => {
    const { key } = await clients[1]!.call("Lock", { name: Buffer.from("own") });
    const { lease } = (await clients[1]!.call("Range", { key })).kvs[0]!;
    expect(text(key)).toBe(`own/${lease.toString(16)}`);
    expect((await clients[1]!.call("LeaseTimeToLive", { ID: lease })).grantedTTL.toNumber()).toBe(60);
    await expect(clients[1]!.call("Lock", { name: key, lease: 999 })).rejects.toThrow("requested lease not found");
  });
});

describe("etcd's Election service", () => {
  it("lets only the leader proclaim, and shows each value to observers", async () => {
    const name = Buffer.from("election");
    const [first, second, third] = clients as [EtcdClient, EtcdClient, EtcdClient];
    const observer = third.open("Observe").send({ name }).end();
    const observed = async (): Promise<string> => text((await observer.next())!.kv!.value);
    await expect(third.call("Leader", { name })).rejects.toThrow("election: no leader");
    const { leader } = await first.call("Campaign", { name, lease: await grant(10), value: Buffer.from("a") });
    expect(await observed()).toBe("a");
    const next = second.call("Campaign", { name, lease: await grant(11), value: Buffer.from("b") });
    await first.call("Proclaim", { leader, value: Buffer.from("a2") });
    await first.call("Campaign", { name, lease: 10, value: Buffer.from("a3") });
    expect([await observed(), await observed()]).toEqual(["a2", "a3"]);
    await first.call("Resign", { leader });
    expect(text((await next).leader!.key)).toBe("election/b");
    expect(await observed()).toBe("b");
    expect(text((await third.call("Leader", { name })).kv!.value)).toBe("b");
    for (const stale of [leader, { ...leader, rev: 0 }])
      await expect(first.call("Proclaim", { leader: stale })).rejects.toThrow("election: not leader");
    await expect(first.call("Resign", {})).rejects.toThrow('"leader" field must be provided');
  });
});

it("when the leader stops, its waiters fail and those at other replicas keep their place", async () => {
  const name = Buffer.from("failover");
  const { key } = await clients[0]!.call("Lock", { name, lease: await grant(50) });
  const leader = local.servers.get(0)!.status().leader!;
  const [stopping, staying] = [clients[leader]!, clients[(leader + 1) % 3]!];
  const kept = staying.call("Lock", { name, lease: await grant(51) });
  await expect.poll(() => queueOf(name)).toHaveLength(2);
  const lost = expect(stopping.call("Lock", { name, lease: await grant(52) })).rejects.toThrow();
  await expect.poll(() => queueOf(name)).toHaveLength(3);
  await local.stopOne(leader);
  await lost;
  await staying.call("Unlock", { key });
  expect(text((await kept).key)).toBe("failover/33");
  expect(local.failures).toEqual([]);
});

it("a Lock that has joined the queue and then loses the majority does not get a code that clients retry", async () => {
  const entry = { kind: "done", revision: 2, response: { kind: "transaction", succeeded: true, responses: [] } };
  const backend = { execute: async () => entry, query: () => Promise.reject(timedOut) };
  const queue = new LockQueue(backend as never, {} as never, Buffer.from("name"));
  await expect(queue.acquire(Long.ONE)).rejects.toMatchObject({ code: 2, message: timedOut.message });
});
