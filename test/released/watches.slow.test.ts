import { expect, it } from "vitest";
import { MixedCluster } from "./mixed-cluster.ts";
import { previousRelease } from "./release.ts";

it("watches and lock waiters of both releases continue through an upgrade", async () => {
  await using mixed = await MixedCluster.of(previousRelease, "key-value");
  await mixed.startAll("previous");
  await using older = await mixed.client("previous");
  await using newer = await mixed.client("current");
  const watches = [older, newer].map((kv) => kv.watch({ prefix: "upgrade/" }));
  await Promise.all(watches.map(({ started }) => started));
  const readers = watches.map((watch) => watch[Symbol.asyncIterator]());
  await using cache = await newer.cache("upgrade/");
  const check = async (round: string) => {
    const revision = await newer.put(`upgrade/${round}`, "");
    for (const reader of readers) expect((await reader.next()).value).toMatchObject({ revision });
    await cache.sync();
    expect(cache.get(`upgrade/${round}`)?.modRevision).toBe(revision);
    for (const [holder, waiter] of [
      [older, newer],
      [newer, older],
    ] as const) {
      const held = await holder.lock("upgrade");
      const next = waiter.lock("upgrade");
      await expect.poll(async () => (await newer.list("_locks/upgrade/")).length).toBe(2);
      await held.release();
      await (await next).release();
    }
  };
  await check("before");
  for (const id of [0, 1, 2]) {
    await mixed.stop(id);
    await mixed.start(id, "current");
    await check(`${id}`);
  }
});
