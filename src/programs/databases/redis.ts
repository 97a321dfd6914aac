import { Buffer } from "node:buffer";
import type { RedisOptions } from "../system.ts";
import type { Server, Settings } from "./database.ts";
import { OfflineServer } from "./offline-server.ts";
import { RedisDialogue } from "./redis-dialogue.ts";
import { redisRelay } from "./redis-relay.ts";
import { connectionsMax, type Supervisor } from "./supervisor.ts";
import { findTool, versionTextOf } from "./tools.ts";

const tested = /^(?:redis [78]|valkey 9)\./;

/** The simulation depends on these. */
const fixed: Settings = { port: 0, unixsocket: "socket", "jemalloc-bg-thread": "no", "set-proc-title": "no" };

export const fixedRedisSettings: readonly string[] = [
  ...Object.keys(fixed),
  ...["bind", "tls-port", "dir", "daemonize", "supervised", "pidfile", "logfile", "syslog-enabled", "include"],
  ...["loadmodule", "io-threads", "replicaof", "slaveof", "cluster-enabled", "sentinel", "requirepass"],
  ...["user", "aclfile"],
];

/** Newer servers may read the processor's clock, which no library can replace. */
const prepare = async (supervisor: Supervisor, seed: number): Promise<string> => {
  const server = new OfflineServer(supervisor, seed);
  let info = "";
  const write = (bytes: Buffer): void => {
    info += bytes;
  };
  supervisor.connect({ write, end: () => undefined }).write(Buffer.from("INFO server\r\n"));
  const [, clock] = /monotonic_clock:(?!POSIX)(.*)/.exec(info) ?? [];
  if (clock !== undefined)
    throw new Error(
      `reads a clock that can't be simulated (${clock}), so it needs another build: on arm64, use Redis 7`,
    );
  server.stop();
  return "";
};

const textOf = (value: Settings[string]): string => (value === true ? "yes" : value === false ? "no" : String(value));

export const findRedis = async (options: RedisOptions): Promise<Server> => {
  const program = findTool(["redis-server", "valkey-server"], "redis-server");
  const [, name = "redis", number = "?"] = /(\w+) server v=(\S+)/i.exec(await versionTextOf(program)) ?? [];
  const version = `${name.toLowerCase()} ${number}`;
  const settings: Settings = { maxclients: connectionsMax, "tcp-keepalive": 300, ...options.settings, ...fixed };
  const idleUs = Number(settings["tcp-keepalive"]) * 1e6;
  return {
    program,
    args: Object.entries(settings).flatMap(([setting, value]) => [`--${setting}`, textOf(value)]),
    socket: "socket",
    version,
    isTested: tested.test(version),
    port: 6379,
    stopSignal: "SIGTERM",
    keepAlive: idleUs > 0 ? { idleUs, intervalUs: Math.ceil(idleUs / 3), count: 3 } : null,
    prepare,
    relay: redisRelay,
    dialogue: (client) => new RedisDialogue(client),
  };
};
