import { system } from "quorate/programs";
import { createClient } from "redis";
import { ignore, keepsWorking, redisUrl, withRedis } from "./workloads.mjs";

export const bug = system({
  hosts: withRedis,
  async test(sim) {
    // Without a password, older versions have no handshake.
    const redis = createClient({ url: redisUrl, password: "secret" }).on("error", ignore);
    await redis.connect();
    await keepsWorking(sim, "count", () => redis.incr("visits"));
  },
});

export const moreFaults = system({ ...bug, faults: { crashes: 4, resets: 4 } });
