// Adds 10 to an account, in a transaction that locks its row.
import { createServer } from "node:http";
import pg from "pg";

const ignore = () => {};
const pool = new pg.Pool({ connectionString: "postgres://postgres@db" });
pool.on("error", ignore).on("connect", (client) => client.on("error", ignore));

const deposit = async () => {
  const db = await pool.connect();
  try {
    await db.query("BEGIN");
    const { rows } = await db.query("SELECT balance FROM account FOR UPDATE");
    await db.query("UPDATE account SET balance = $1", [rows[0].balance + 10]);
    await db.query("COMMIT");
    db.release();
  } catch (error) {
    db.release(true);
    throw error;
  }
};

createServer((_, response) =>
  deposit().then(
    () => response.end(),
    () => response.writeHead(503).end(),
  ),
).listen(80);
