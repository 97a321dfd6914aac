import { once } from "node:events";
import { afterEach, expect, it, vi } from "vitest";
import { testCluster } from "../../../src/entries/testing/start-cluster.ts";
import { ServerConnections } from "../../../src/service/client/connection/server-connections.ts";
import { op } from "../../../src/service/client/index.ts";
import { startQuorate } from "../cli/command.ts";

afterEach(() => vi.restoreAllMocks());

const first = async <T>(all: AsyncIterable<T>): Promise<T | "ended"> => {
  for await (const one of all) return one;
  return "ended";
};

it("lock, elect and watch calls made during an outage wait beyond the timeout, and a new client warns once", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
  await using cluster = await testCluster({ replicas: 1 });
  const [used, fresh] = [await cluster.connect({ timeoutMs: 300 }), await cluster.connect({ timeoutMs: 300 })];
  await used.lock("before");
  const fromRevision = await cluster.client.put("a", "1");
  await cluster.stop(0);
  warn.mockClear();
  const waiting = [used, fresh].map((kv, at) =>
    Promise.all([
      kv.lock(`${at}`),
      kv.elect(`${at}`, ""),
      first(kv.observe("none")),
      first(kv.watch("a", { fromRevision })),
      kv.watch("a").started,
    ]),
  );
  await expect(used.tryLock("other")).rejects.toMatchObject({ why: "timeout" });
  await expect(fresh.lease()).rejects.toMatchObject({ why: "timeout" });
  await cluster.heal();
  for (const results of await Promise.all(waiting))
    expect(results).toMatchObject([
      { isHeld: true },
      { isHeld: true },
      null,
      { revision: fromRevision },
      expect.any(Number),
    ]);
  expect(warn.mock.calls).toEqual([[expect.stringContaining("Unreachable"), { code: "QUORATE_WAITING" }]]);
});

it.each(["signal", "close"])(
  "during an outage, %s rejects waiting calls and ends iterators without an error",
  async (how) => {
    await using cluster = await testCluster({ replicas: 1 });
    await cluster.stop(0);
    const kv = cluster.client;
    const stop = new AbortController();
    const options = { signal: stop.signal };
    const ends = Promise.all([
      first(kv.watch("a", options)),
      first(kv.observe("a", options)),
      kv.lock("a", options).catch(({ name }) => name),
    ]);
    await (how === "signal" ? stop.abort() : kv.close());
    expect(await ends).toEqual(["ended", "ended", how === "signal" ? "AbortError" : "ClientClosedError"]);
  },
);

it("lease renew --keep retries through an outage", async () => {
  await using cluster = await testCluster({ replicas: 1 });
  const lease = await cluster.client.leases.grant(600_000);
  await cluster.stop(0);
  const { child, finished } = startQuorate([
    ...`lease renew ${lease} --keep --timeout 0.3 --cluster`.split(" "),
    cluster.file,
  ]);
  await once(child.stderr!, "data");
  await Promise.all([cluster.heal(), Promise.race([once(child.stdout!, "data"), finished])]);
  child.kill();
  expect((await finished).stdout).toContain("renewed for 600 s");
});

it("an operator's request goes to the successor of a leader that never answers it", async () => {
  await using cluster = await testCluster();
  const { connection } = cluster.client;
  const send = ServerConnections.prototype.send;
  const spy = vi.spyOn(ServerConnections.prototype, "send").mockImplementation(function (
    this: ServerConnections,
    to,
    message,
  ) {
    if ((message as { kind: string }).kind === "address") {
      cluster.pause(to);
      spy.mockRestore();
    }
    return send.call(this, to, message);
  });
  await expect(connection.setAddress(7, null)).resolves.toBeUndefined();
});

it("an elected leader that overwrites its own election key keeps the key attached to its lease", async () => {
  await using cluster = await testCluster({ replicas: 1 });
  const kv = cluster.client;
  const leader = await kv.elect("job", "a");
  await leader.put(leader.key, "b");
  await leader.transaction().andThen(op.put(leader.key, "c")).commit();
  await expect(leader.put(leader.key, "d", { lease: await kv.lease() })).rejects.toMatchObject({ code: "ARGUMENT" });
  await leader.release();
  expect(await kv.leader("job")).toBeNull();
});
