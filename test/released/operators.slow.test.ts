import { expect, it } from "vitest";
import { leaderIn } from "../../src/service/client/index.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { releasesFrom } from "./release.ts";

it.each(releasesFrom("0.3.0"))(
  "clients of %s and of this release operate a cluster whose leader runs either release",
  async (release) => {
    await using mixed = await MixedCluster.of(release, "key-value");
    await Promise.all([mixed.start(0, "released"), mixed.start(1, "current"), mixed.start(2, "current")]);
    await using released = await mixed.client("released");
    await using current = await mixed.client("current");
    await current.put("a", "1");
    const leader = async () => leaderIn([...(await current.connection.status()).values()])?.member;
    for (const { connection } of [released, current])
      for (const to of [0, 1, 0, 2]) {
        if ((await leader()) !== to) await connection.transferLeadership(to);
        expect(await leader()).toBe(to);
      }
    await released.connection.changeMembers({ learners: [2] });
    await current.put("a", "2");
    await current.connection.changeMembers({ voters: [2] });
    mixed.assertRunning();
  },
);
