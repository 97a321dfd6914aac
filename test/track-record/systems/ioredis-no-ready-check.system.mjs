import Redis from "ioredis";
import { system } from "quorate/programs";
import { ignore, keepsWorking, redisUrl, withRedis } from "./workloads.mjs";

export const bug = system({
  hosts: withRedis,
  async test(sim) {
    const redis = new Redis(redisUrl, { enableReadyCheck: false }).on("error", ignore);
    await keepsWorking(sim, "count", () => redis.incr("visits"));
  },
});

export const moreFaults = system({ ...bug, faults: { crashes: 4, resets: 4 } });
