import postgres from "postgres";
import { system } from "quorate/programs";
import { keepsWorking, postgresUrl, withPostgres } from "./workloads.mjs";

export const bug = system({
  hosts: withPostgres,
  async test(sim) {
    // A reset while it fetches the types crashes the process too, which would hide this bug.
    const sql = postgres(postgresUrl, { fetch_types: false });
    await keepsWorking(sim, "insert", (transfer) =>
      sql.begin((sql) => sql`INSERT INTO entries VALUES (${transfer}, 0)`),
    );
  },
});
