import Redis from "ioredis";
import { system } from "quorate/programs";
import { ignore, keepsWorking, redisUrl, withRedis } from "./workloads.mjs";

export const bug = system({
  hosts: withRedis,
  async test(sim) {
    const redis = new Redis(redisUrl, { autoResendUnfulfilledCommands: false }).on("error", ignore);
    await keepsWorking(sim, "count", () => redis.incr("visits"));
  },
});
