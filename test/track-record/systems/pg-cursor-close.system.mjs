import Cursor from "pg-cursor";
import { system } from "quorate/programs";
import { smallPool } from "./pool.mjs";
import { keepsWorking, withPostgres } from "./workloads.mjs";

export const bug = system({
  hosts: withPostgres,
  async test(sim) {
    const pool = smallPool();
    await keepsWorking(sim, "read", async () => {
      const client = await pool.connect();
      const cursor = client.query(new Cursor("SELECT generate_series(1, 100)"));
      try {
        await cursor.read(10);
      } finally {
        await cursor.close();
        client.release();
      }
    });
  },
});
