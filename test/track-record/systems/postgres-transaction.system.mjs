import postgres from "postgres";
import { system } from "quorate/programs";
import { keepsWorking, postgresUrl, withPostgres } from "./workloads.mjs";

export const bug = system({
  hosts: withPostgres,
  async test(sim) {
    const sql = postgres(postgresUrl);
    await keepsWorking(sim, "insert", (transfer) =>
      sql.begin((sql) => sql`INSERT INTO entries VALUES (${transfer}, 0)`),
    );
  },
});
