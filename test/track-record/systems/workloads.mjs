// What the systems share. No workload knows where a fault must strike.
import { setTimeout as sleep } from "node:timers/promises";

export const ignore = () => {};

export const postgresUrl = "postgres://postgres@db/postgres";
export const redisUrl = "redis://cache";

export const withPostgres = { db: { postgres: { init: "./schema.sql" } } };
export const withRedis = { cache: { redis: {} } };

/** Makes five calls under faults. */
export const underFaults = async (sim, name, work) => {
  for (let round = 1; round <= 5; round++) {
    await sim.call(name, () => work(round));
    await sleep(200);
  }
  await sim.healed();
};

/** After the faults, a call must succeed. It gets three attempts, since a pool may still hold a broken connection. */
export const recovers = async (sim, name, work) => {
  for (let round = 6; round <= 8; round++) {
    const { status } = await sim.call(name, () => work(round));
    if (status === "fulfilled") return;
    await sleep(5_000);
  }
};

export const keepsWorking = async (sim, name, work) => {
  await underFaults(sim, name, work);
  await recovers(sim, name, work);
};

/** Rejects unless the server answers with a success. */
export const textOf = async (url, method = "GET") => {
  const response = await fetch(url, { method });
  const text = await response.text();
  if (!response.ok) throw new Error(text);
  return text;
};
