import { system } from "quorate/programs";
import typeorm from "typeorm";
import { keepsWorking, postgresUrl, withPostgres } from "./workloads.mjs";

export const bug = system({
  hosts: withPostgres,
  async test(sim) {
    const options = { type: "postgres", url: postgresUrl };
    const db = await (typeorm.DataSource
      ? new typeorm.DataSource(options).initialize()
      : typeorm.createConnection(options));
    await keepsWorking(sim, "insert", () => db.query("INSERT INTO entries VALUES (1, 0)"));
  },
});
