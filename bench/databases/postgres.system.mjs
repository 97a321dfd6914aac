import assert from "node:assert";
import pg from "pg";
import { system } from "quorate/programs";

const query = async (sql) => {
  const client = new pg.Client("postgres://postgres@db");
  await client.connect();
  return client.query(sql).finally(() => client.end());
};

const db = { postgres: {} };

const alone = (work) => system({ hosts: { db }, faults: {}, test: (sim) => sim.call("work", work) });

export const fresh = alone(() => 1);
export const oneQuery = alone(() => query("SELECT 1"));

export const bank = system({
  hosts: { db, one: { run: "./bank.mjs" }, two: { run: "./bank.mjs" } },
  async test(sim) {
    await query("CREATE TABLE account (id serial PRIMARY KEY, balance int); INSERT INTO account (balance) VALUES (0)");
    const deposit = (host) => sim.call("deposit", async () => (await fetch(`http://${host}`, { method: "POST" })).ok);
    const outcomes = await Promise.all(["one", "two", "one"].map(deposit));
    await sim.healed();
    const { rows } = await query("SELECT balance FROM account");
    assert(rows[0].balance >= 10 * outcomes.filter(({ value }) => value).length);
  },
});
