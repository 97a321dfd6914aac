import { createServer } from "node:http";
import { Redis } from "ioredis";
import pg from "pg";

const pool = new pg.Pool({ connectionString: "postgres://app:secret@db/shop" }).on("error", () => {});
const queue = new Redis("redis://queue").on("error", () => {});

createServer(async (request, response) => {
  const cart = request.url!.slice(1);
  await pool.query("INSERT INTO orders (cart) VALUES ($1) ON CONFLICT DO NOTHING", [cart]);
  await queue.lpush("jobs", cart);
  response.writeHead(201).end();
}).listen(80);
