import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import Redis from "ioredis";
import { system } from "quorate/programs";
import { ignore, redisUrl, underFaults, withRedis } from "./workloads.mjs";

export const bug = system({
  hosts: withRedis,
  async test(sim) {
    const subscriber = new Redis(redisUrl).on("error", ignore);
    const publisher = new Redis(redisUrl).on("error", ignore);
    await subscriber.subscribe("news");
    await underFaults(sim, "publish", (round) => publisher.publish("news", round));
    await sleep(10_000);
    assert.equal(await publisher.publish("news", "last"), 1, "the subscription is lost");
  },
});
