import { drizzle } from "drizzle-orm/node-postgres";
import { system } from "quorate/programs";
import { smallPool } from "./pool.mjs";
import { keepsWorking, withPostgres } from "./workloads.mjs";

export const bug = system({
  hosts: withPostgres,
  async test(sim) {
    const db = drizzle(smallPool());
    await keepsWorking(sim, "insert", () =>
      db.transaction((transaction) => transaction.execute("INSERT INTO entries VALUES (1, 0)")),
    );
  },
});
