import { setTimeout as sleep } from "node:timers/promises";
import knex from "knex";
import { system } from "quorate/programs";
import { ignore, postgresUrl, recovers, withPostgres } from "./workloads.mjs";

export const bug = system({
  hosts: withPostgres,
  async test(sim) {
    const migrationSource = {
      getMigrations: async () => ["users"],
      getMigrationName: (name) => name,
      getMigration: async (name) => ({
        up: (db) => db.schema.createTable(name, (table) => table.increments()),
        down: ignore,
      }),
    };
    const replicas = [1, 2].map(() => knex({ client: "pg", connection: postgresUrl, migrations: { migrationSource } }));
    const start = async (db) => {
      await sleep(sim.draw(50));
      await sim.call("migrate", () => db.migrate.latest());
    };
    await Promise.all(replicas.map(start));
    await sim.healed();
    await recovers(sim, "migrate", () => replicas[0].migrate.latest());
  },
});
