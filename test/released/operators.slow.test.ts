import { expect, it } from "vitest";
import { leaderIn } from "../../src/service/client/index.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { previousRelease } from "./release.ts";

it("clients of both releases operate a cluster whose leader runs either release", async () => {
  await using mixed = await MixedCluster.of(previousRelease, "key-value");
  await Promise.all([mixed.start(0, "previous"), mixed.start(1, "current"), mixed.start(2, "current")]);
  await using previous = await mixed.client("previous");
  await using current = await mixed.client("current");
  await current.put("a", "1");
  const leader = async () => leaderIn([...(await current.connection.status()).values()])?.member;
  for (const { connection } of [previous, current])
    for (const to of [0, 1, 0, 2]) {
      if ((await leader()) !== to) await connection.transferLeadership(to);
      expect(await leader()).toBe(to);
    }
  await previous.connection.changeMembers({ learners: [2] });
  await current.put("a", "2");
  await current.connection.changeMembers({ voters: [2] });
  mixed.assertRunning();
});
