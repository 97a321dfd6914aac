import assert from "node:assert";
import fetch from "node-fetch";
import { system } from "quorate/programs";
import { keepsWorking } from "./workloads.mjs";

export const bug = system({
  hosts: { web: { run: "./web.mjs" } },
  async test(sim) {
    await keepsWorking(sim, "download", async () => {
      const response = await fetch("http://web/report");
      assert.equal(await response.text(), "first,second", "the body is wrong");
    });
  },
});
