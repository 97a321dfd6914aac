import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import postgres from "postgres";
import { system } from "quorate/programs";
import { ignore, postgresUrl, underFaults, withPostgres } from "./workloads.mjs";

export const bug = system({
  hosts: withPostgres,
  async test(sim) {
    // Without this listener, another bug of the driver would end most runs first.
    process.on("uncaughtException", ignore);
    const sql = postgres(postgresUrl, { max: 1 });
    const transfer = (id) =>
      sql.begin(async (sql) => {
        await sql`INSERT INTO entries VALUES (${id}, -10)`;
        // A call to another service takes this long.
        await sleep(sim.draw(3_000));
        await sql`INSERT INTO entries VALUES (${id}, 10)`;
      });
    const orGiveUp = (work) => Promise.race([work, sleep(15_000)]);
    await underFaults(sim, "transfer", (round) => orGiveUp(Promise.all([transfer(round), transfer(-round)])));
    const halves = await postgres(postgresUrl)`SELECT transfer FROM entries GROUP BY transfer HAVING sum(amount) <> 0`;
    assert.equal(halves.length, 0, "half a transfer is committed");
  },
});
