import { system } from "quorate/programs";
import { createClient } from "redis";
import { ignore, keepsWorking, redisUrl, withRedis } from "./workloads.mjs";

export const bug = system({
  hosts: withRedis,
  async test(sim) {
    const redis = createClient({ url: redisUrl }).on("error", ignore);
    await redis.connect();
    await keepsWorking(sim, "read", () =>
      redis.multi().lRange("todo", 0, -1).lRange("done", 0, -1).lLen("todo").exec(),
    );
  },
});
