import * as exported from "pg-boss";
import { system } from "quorate/programs";
import { ignore, keepsWorking, postgresUrl, withPostgres } from "./workloads.mjs";

export const bug = system({
  hosts: withPostgres,
  async test(sim) {
    const PgBoss = exported.PgBoss ?? exported.default;
    // The default intervals are minutes long, which would only make the runs longer.
    const boss = new PgBoss({ connectionString: postgresUrl, clockMonitorIntervalSeconds: 2 }).on("error", ignore);
    await boss.start();
    await boss.createQueue?.("mail");
    await keepsWorking(sim, "send", () => boss.send("mail"));
  },
});
