import { system } from "quorate/programs";
import { createClient } from "redis";
import { ignore, keepsWorking, redisUrl, withRedis } from "./workloads.mjs";

export const bug = system({
  hosts: withRedis,
  async test(sim) {
    const redis = createClient({ url: redisUrl }).on("error", ignore);
    await redis.connect();
    await keepsWorking(sim, "count", () => redis.incr("visits"));
  },
});

export const moreFaults = system({ ...bug, faults: { crashes: 8 } });
