// Holds a lock and a leased key. On a message it writes under the lock, and reports the outcome.
const { connect } = await import(new URL("../../../dist/entries/client.js", import.meta.url).href);

const [cluster, name, ttl] = process.argv.slice(2);
const kv = await connect({ cluster, timeoutMs: 60_000 });
const lock = await kv.lock(name, { ttlMs: Number(ttl) });
await kv.put(`${name}/alive`, "", { lease: lock.lease });
process.on("disconnect", () => process.exit());
process.on("message", async () => {
  const outcome = await lock.put(`${name}/data`, "holder").then(
    () => "written",
    (error) => error.code,
  );
  process.send({ outcome, isHeld: lock.isHeld });
});
process.send({ token: lock.token });
