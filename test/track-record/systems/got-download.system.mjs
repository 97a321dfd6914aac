import exported from "got";
import { system } from "quorate/programs";
import { keepsWorking } from "./workloads.mjs";

export const bug = system({
  hosts: { web: { run: "./web.mjs" } },
  async test(sim) {
    const got = exported.default ?? exported;
    await keepsWorking(sim, "download", () => got("http://web/report").text());
  },
});
