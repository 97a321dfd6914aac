import pg from "pg";
import { ignore, postgresUrl } from "./workloads.mjs";

/** A pool with the listeners that pg asks for. It has one connection, so that a single leak shows. */
export const smallPool = () =>
  new pg.Pool({ connectionString: postgresUrl, max: 1 })
    .on("error", ignore)
    .on("connect", (client) => client.on("error", ignore));
