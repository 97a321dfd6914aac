import pg from "pg";
import Pool from "pg-pool";
import { system } from "quorate/programs";
import { ignore, keepsWorking, postgresUrl, withPostgres } from "./workloads.mjs";

export const bug = system({
  hosts: withPostgres,
  async test(sim) {
    const pool = new Pool({ connectionString: postgresUrl }, pg.Client).on("error", ignore);
    await keepsWorking(sim, "insert", () => pool.query("INSERT INTO entries VALUES (1, 0)"));
  },
});
