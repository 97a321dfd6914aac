import { PgBoss } from "pg-boss";
import { system } from "quorate/programs";
import { ignore, postgresUrl, recovers, withPostgres } from "./workloads.mjs";

export const bug = system({
  hosts: withPostgres,
  async test(sim) {
    const boss = new PgBoss(postgresUrl).on("error", ignore);
    await sim.call("start", () => boss.start());
    await sim.healed();
    await recovers(sim, "send", async () => {
      await boss.start();
      await boss.createQueue("mail");
      await boss.send("mail");
    });
  },
});
