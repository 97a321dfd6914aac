import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import { Queue, Worker } from "bullmq";
import { system } from "quorate/programs";
import { ignore, underFaults, withRedis } from "./workloads.mjs";

export const bug = system({
  hosts: withRedis,
  async test(sim) {
    const connection = { host: "cache" };
    const done = new Set();
    const queue = new Queue("mail", { connection }).on("error", ignore);
    new Worker("mail", async (job) => done.add(job.data), { connection }).on("error", ignore);
    await underFaults(sim, "add", (round) => queue.add("send", round));
    await sleep(30_000);
    await queue.add("send", "last");
    await sleep(60_000);
    assert(done.has("last"), "the worker takes no more jobs");
  },
});
