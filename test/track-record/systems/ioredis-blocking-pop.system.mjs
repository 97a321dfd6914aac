import Redis from "ioredis";
import { system } from "quorate/programs";
import { ignore, keepsWorking, redisUrl, withRedis } from "./workloads.mjs";

export const bug = system({
  hosts: withRedis,
  async test(sim) {
    const redis = new Redis(redisUrl, { maxRetriesPerRequest: null }).on("error", ignore);
    await keepsWorking(sim, "pop", () => redis.brpop("jobs", 1));
  },
});
