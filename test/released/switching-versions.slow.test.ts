import { expect, it } from "vitest";
import { drawing } from "../support/drawing.ts";
import { firstSeed } from "../support/scale.ts";
import { Load } from "./load.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { previousRelease } from "./release.ts";

const rounds = 60;

it(`no write is lost in ${rounds} restarts and kills that switch replicas between both releases`, async () => {
  await using cluster = await MixedCluster.of(previousRelease, "key-value");
  await cluster.startAll("previous");
  await using load = await Load.start(cluster);
  const draw = drawing(firstSeed + 19);
  for (let round = 0; round < rounds; round++) {
    const id = draw(3);
    await cluster.stop(id, draw(2) === 0 ? "SIGTERM" : "SIGKILL");
    const writesMeanwhile: boolean = draw(2) === 0;
    if (writesMeanwhile) await load.awaitProgress();
    // Replica 0 stays on the previous release, because a downgrade may be impossible once all three are upgraded.
    await cluster.start(id, id === 0 || draw(2) === 0 ? "previous" : "current");
    if (draw(2) === 0) await load.makeLeader(id);
    await load.awaitProgress();
  }
  const { acknowledged, found } = await load.end();
  const all = { keys: acknowledged, changes: acknowledged.length };
  expect(found).toEqual([all, all]);
});
