import QueryStream from "pg-query-stream";
import { system } from "quorate/programs";
import { smallPool } from "./pool.mjs";
import { keepsWorking, withPostgres } from "./workloads.mjs";

export const bug = system({
  hosts: withPostgres,
  async test(sim) {
    const pool = smallPool();
    await keepsWorking(sim, "read", async () => {
      const client = await pool.connect();
      try {
        await client.query(new QueryStream("SELECT generate_series(1, 250)")).toArray();
      } finally {
        client.release();
      }
    });
  },
});
