import { hostname } from "node:os";
import { testCluster } from "quorate/testing";
import { expect, it } from "vitest";
import { quorateHere, startQuorate } from "../cli/command.ts";
import { eventually } from "../processes/replica-processes.ts";

it("--queue shows the holder and the waiters in their order, and the command names its process", async () => {
  await using cluster = await testCluster();
  const kv = await cluster.connect();
  const show = (kind: string, ...more: string[]) =>
    quorateHere([kind, "a/b", "--queue", "--cluster", cluster.file, ...more]);
  const queued = (count: number) => eventually("it waits", async () => (await kv.list("_locks/")).length === count);
  expect(await show("lock")).toMatchObject({ status: 1, stdout: "no holder\n" });
  const held = await kv.lock("a/b", { value: "job\n1", ttlMs: 600_000 });
  const { child, finished } = startQuorate(["lock", "a/b", "--ttl", "600", "--cluster", cluster.file, "--", "true"]);
  await queued(2);
  const last = kv.lock("a/b", { ttlMs: 600_000 });
  await queued(3);
  expect(JSON.parse((await show("lock", "--json")).stdout)).toMatchObject({
    holder: { value: "job\n1", token: held.token, lease: held.lease },
    waiters: [{ value: `${hostname()}:${child.pid}` }, { value: "" }],
  });
  expect((await show("lock")).stdout).toMatch(
    new RegExp(`^place +token +lease +value\nholder +${held.token} +${held.lease} +"job\\\\n1"\n1 .*\n2 .* -\n$`),
  );
  expect(await show("lock", "--", "true")).toMatchObject({ status: 64 });
  expect(await show("elect")).toMatchObject({ status: 1, stdout: "no leader\n" });
  await using _leader = await kv.elect("a/b", "me");
  expect(JSON.parse((await show("elect", "--json")).stdout)).toMatchObject({ leader: { value: "me" }, waiters: [] });
  await held.release();
  expect(await finished).toMatchObject({ status: 0 });
  await (await last).release();
});
