import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";

import { system } from "quorate/programs";
import { underFaults } from "./workloads.mjs";

export const bug = system({
  hosts: { app: { run: "./node-cron.mjs" } },
  faults: { crashes: 1, pauses: 1 },
  async test(sim) {
    const startMs = Date.now();
    await underFaults(sim, "wait", () => sleep(4_000));
    const jobs = sim.output("app").match(/^job$/gm) ?? [];
    assert(jobs.length <= (Date.now() - startMs) / 5_000 + 2, "the job runs too often");
  },
});
