import assert from "node:assert";
import { system } from "quorate/programs";
import { Agent, RetryAgent, request } from "undici";
import { keepsWorking } from "./workloads.mjs";

export const bug = system({
  hosts: { web: { run: "./web.mjs" } },
  async test(sim) {
    const dispatcher = new RetryAgent(new Agent());
    await keepsWorking(sim, "download", async () => {
      const { body } = await request("http://web/report", { dispatcher });
      assert.equal(await body.text(), "first,second", "the body is wrong");
    });
  },
});
