import assert from "node:assert";
import Redis from "ioredis";
import { system } from "quorate/programs";
import { ignore, keepsWorking, redisUrl, withRedis } from "./workloads.mjs";

export const bug = system({
  hosts: withRedis,
  async test(sim) {
    const redis = new Redis(redisUrl).on("error", ignore);
    await keepsWorking(sim, "save", async (round) => {
      const replies = await redis.multi().set("round", round).get("round").exec();
      assert.equal(replies[1][1], `${round}`, "a transaction gets the wrong replies");
    });
  },
});
