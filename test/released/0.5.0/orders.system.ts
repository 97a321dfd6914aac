import assert from "node:assert";
import { Redis } from "ioredis";
import pg from "pg";
import { type Simulator, type System, system } from "quorate/programs";

const test = async (sim: Simulator): Promise<void> => {
  for (const cart of ["ann", "bob"]) await sim.call("order", () => fetch(`http://api/${cart}`, { method: "POST" }));
  for (const server of ["db", "queue"]) {
    await sim.stop(server, "SIGKILL");
    await sim.start(server);
  }
  await new Promise((resolve) => setTimeout(resolve, 2_000));
  const db = new pg.Client("postgres://app@db/shop");
  await db.connect();
  assert.deepStrictEqual((await db.query("SELECT cart FROM orders ORDER BY id")).rows, [
    { cart: "ann" },
    { cart: "bob" },
  ]);
  assert.deepStrictEqual(await new Redis("redis://queue").lrange("jobs", 0, -1), ["bob", "ann"], "a job is lost");
};

const shopWith = (appendonly: "yes" | "no"): System =>
  system({
    hosts: {
      db: { postgres: { user: "app", database: "shop", init: "./orders.sql", settings: { work_mem: "2MB" } } },
      queue: { redis: { settings: { appendonly } } },
      api: { run: "./orders-api.ts" },
    },
    faults: {},
    test,
  });

export const volatile: System = shopWith("no");
export const durable: System = shopWith("yes");
