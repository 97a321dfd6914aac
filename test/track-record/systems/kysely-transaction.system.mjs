import { Kysely, PostgresDialect } from "kysely";
import { system } from "quorate/programs";
import { smallPool } from "./pool.mjs";
import { keepsWorking, withPostgres } from "./workloads.mjs";

export const bug = system({
  hosts: withPostgres,
  async test(sim) {
    const db = new Kysely({ dialect: new PostgresDialect({ pool: smallPool() }) });
    await keepsWorking(sim, "insert", async (transfer) => {
      const transaction = await db.startTransaction().execute();
      try {
        await transaction.insertInto("entries").values({ transfer }).execute();
        await transaction.commit().execute();
      } catch (error) {
        await transaction.rollback().execute();
        throw error;
      }
    });
  },
});
