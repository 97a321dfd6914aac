import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import { Queue } from "bullmq";
import { system } from "quorate/programs";

const delaysMs = { first: 0, second: 0, late: 5_000 };

export const jobs = system({
  hosts: { queue: { redis: {} }, one: { run: "./worker.mjs" }, two: { run: "./worker.mjs" } },
  faults: { pauses: 2, delays: 1, hosts: ["one", "two"] },
  async test(sim) {
    const queue = new Queue("jobs", { connection: { host: "queue" } });
    for (const [name, delay] of Object.entries(delaysMs)) await sim.call("add", () => queue.add(name, {}, { delay }));
    await sleep(4_500);
    await sim.healed();
    await sleep(6_000);
    for (const name of Object.keys(delaysMs)) assert((sim.output("one") + sim.output("two")).includes(`done: ${name}`));
  },
});
