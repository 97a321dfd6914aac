import { createHash } from "node:crypto";
import { CliError, quotedLines, usage } from "../../tools/errors/cli-error.ts";
import type { Remark } from "../../tools/simulator/campaign/box-summary.ts";
import type { DatabaseHost, System } from "../system.ts";
import type { Server } from "./database.ts";
import { compiledLibrary } from "./library.ts";
import { findPostgres } from "./postgres.ts";
import { findRedis } from "./redis.ts";
import { Supervisor } from "./supervisor.ts";
import { checkPlatform } from "./tools.ts";

/** A server whose data is ready. All runs of this thread share it, one after the other. */
export interface Database {
  readonly server: Server;
  readonly supervisor: Supervisor;
  /** For replay strings: the server's version, and a hash of `init`. */
  readonly id: string;
  /** The real time that one step may take, if it is not that of a run. */
  readonly stepSecondsMax?: number;
  readonly initCaveats?: InitCaveats | undefined;
}

/** What every verdict has to say about an `init` that is a program. */
export interface InitCaveats {
  readonly notTried: readonly string[];
  readonly remarks: readonly Remark[];
}

/** An `init` that is a program. */
export interface Init {
  /** Runs it on the kept data, and shuts the server down. `hash` is of all that it has sent. */
  run(database: Database, seed: number): Promise<{ readonly hash: string; readonly caveats: InitCaveats }>;
}

/** Says what has gone wrong with a server, and adds its log. */
export const failureText = (name: string, { server, supervisor }: Omit<Database, "id">, what: string): string => {
  const version = `${server.version}${server.isTested ? "" : ", an untested version"}`;
  return `the host ${name} (${version}) ${what}. Its log ends with:\n${quotedLines(supervisor.log)}`;
};

/** Those of the system that this thread has loaded last. It searches one system at a time. */
const supervisors: Supervisor[] = [];

const prepareDatabase = async (
  name: string,
  host: DatabaseHost,
  folder: string,
  init: Init | undefined,
): Promise<Database> => {
  checkPlatform(process.platform);
  const server = await ("postgres" in host ? findPostgres(host.postgres, folder) : findRedis(host.redis));
  const supervisor = await Supervisor.spawn(server, await compiledLibrary());
  supervisors.push(supervisor);
  try {
    // Once this returns, the supervisor has made the data folder.
    supervisor.kill();
    const seed = createHash("sha256").update(name).digest().readUInt32BE();
    const hash = createHash("sha256").update(await server.prepare(supervisor, seed));
    supervisor.keep();
    const ran = await init?.run({ server, supervisor, id: "" }, seed);
    if (ran !== undefined) {
      hash.update(ran.hash);
      supervisor.keep();
    }
    const id = `${server.version.replace(/[^\w.]/g, "")}-${hash.digest("hex").slice(0, 4)}`;
    return { server, supervisor, id, initCaveats: ran?.caveats };
  } catch (thrown) {
    if (thrown instanceof CliError) throw new CliError(thrown.exitCode, `the host ${name}: ${thrown.message}`);
    throw usage(failureText(name, { server, supervisor }, (thrown as Error).message));
  }
};

/** By host name. `folder` is that of the system's file. */
export const prepareDatabases = async (
  hosts: System["hosts"],
  folder: string,
  inits: ReadonlyMap<string, Init>,
): Promise<ReadonlyMap<string, Database>> => {
  for (const supervisor of supervisors.splice(0)) supervisor.close();
  const databases = new Map<string, Database>();
  for (const [name, host] of Object.entries(hosts))
    if ("postgres" in host || "redis" in host)
      databases.set(name, await prepareDatabase(name, host, folder, inits.get(name)));
  return databases;
};
