import { createServer } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "quorate/client";

const kv = await connect({ cluster: "/etc/quorate/store.json" });

const increment = async () => {
  const lock = await kv.lock("counter", { ttlMs: 1_000 });
  try {
    const entry = await kv.get("count");
    const count = String(Number(new TextDecoder().decode(entry?.value)) + 1);
    // The work that needs the lock.
    for (let step = 0; step < 5; step++) await sleep(10);
    console.log(`writes ${count}`);
    await (process.env.FENCED === undefined ? kv : lock).put("count", count);
    return count;
  } finally {
    await lock.release();
  }
};

createServer((_, response) =>
  increment().then(
    (count) => response.end(count),
    (error) => response.writeHead(503).end(error.message),
  ),
).listen(80);
