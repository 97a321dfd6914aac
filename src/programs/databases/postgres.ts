import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { missing, quotedLines, usage } from "../../tools/errors/cli-error.ts";
import type { PostgresOptions } from "../system.ts";
import type { Server, Settings } from "./database.ts";
import { OfflineServer } from "./offline-server.ts";
import { PostgresDialogue } from "./postgres-dialogue.ts";
import { isArchive, remediesFor, runPsql } from "./postgres-init.ts";
import { PostgresRelay } from "./postgres-relay.ts";
import { accessRemedy, rootRemedy, serversRunAsRoot } from "./server-user.ts";
import type { Supervisor } from "./supervisor.ts";
import { findTool, versionTextOf } from "./tools.ts";

const testedMajors = [15, 17, 18];

/** These make a start cheap, and keep idle processes asleep. A host may change them. */
const defaults: Settings = {
  shared_buffers: "8MB",
  max_files_per_process: 64,
  autovacuum: "off",
  jit: "off",
  max_worker_processes: 0,
  max_logical_replication_workers: 0,
  max_wal_senders: 0,
  bgwriter_delay: 10_000,
  wal_init_zero: "off",
  wal_recycle: "off",
  log_checkpoints: "off",
  log_line_prefix: "",
};

/** The simulation depends on these. */
const fixed: Settings = {
  listen_addresses: "",
  port: 5432,
  unix_socket_directories: ".",
  shared_memory_type: "mmap",
  dynamic_shared_memory_type: "mmap",
  huge_pages: "off",
  fsync: "on",
  wal_sync_method: "fdatasync",
  recovery_init_sync_method: "syncfs",
  logging_collector: "off",
  log_destination: "stderr",
  update_process_title: "off",
};

export const fixedPostgresSettings: readonly string[] = [
  ...Object.keys(fixed),
  ...["io_method", "data_directory", "config_file", "hba_file", "ident_file", "external_pid_file", "ssl"],
  "tcp_user_timeout",
];

const initdbFlags = [
  "--username=postgres",
  "--auth=trust",
  "--encoding=UTF8",
  // Any other locale would depend on the machine.
  "--locale=C",
  "--lc-ctype=C.UTF-8",
  "--no-sync",
  "--wal-segsize=1",
];

const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`;

/** As in Postgres's container image, the user is a superuser, and the database has the user's name by default. */
const psqlArgs = (
  { user = "postgres", database = user }: PostgresOptions,
  init: string | undefined,
): readonly string[] => [
  ...(user === "postgres" ? [] : [`--command=CREATE ROLE ${quoted(user)} SUPERUSER LOGIN`]),
  ...(database === "postgres" ? [] : [`--command=CREATE DATABASE ${quoted(database)} OWNER ${quoted(user)}`]),
  `--command=\\connect ${quoted(database)} ${quoted(user)}`,
  ...(init === undefined ? [] : [`--file=${init}`]),
];

const prepare = async (
  program: string,
  options: PostgresOptions,
  folder: string,
  supervisor: Supervisor,
  seed: number,
): Promise<string> => {
  const script = typeof options.init === "string" ? options.init : undefined;
  const init = script === undefined ? undefined : resolve(folder, script);
  if (init !== undefined && !existsSync(init)) throw usage(`init is ${script}, but there is no file ${init}.`);
  if (init !== undefined && isArchive(init))
    throw usage(`init is ${script}, which is not plain SQL: convert it with pg_restore --no-owner -f FILE, or gunzip.`);
  const [initdb, psql] = ["initdb", "psql"].map((name) => findTool([name], "postgresql", program)) as [string, string];
  await supervisor.runTool(initdb, [...initdbFlags, "--pgdata=data"]).catch(({ message }: Error) => {
    throw missing(`${initdb} fails (${message}): ${accessRemedy()}.`);
  });
  const server = new OfflineServer(supervisor, seed);
  if (init !== undefined) server.beginInit();
  const command = { program: psql, args: psqlArgs(options, init), folder: init === undefined ? folder : dirname(init) };
  const hash = await runPsql(command, supervisor, server).catch(({ message }: Error) => {
    server.check();
    throw usage(`${script ?? "psql"} fails:\n${[quotedLines(message), ...remediesFor(message)].join("\n")}`);
  });
  server.stop();
  return hash;
};

const secondsByUnit: { readonly [unit: string]: number } = { us: 1e-6, ms: 1e-3, min: 60, h: 3_600, d: 86_400 };

/** The server refuses a malformed value when it starts. 0 stands for the default of Linux. */
export const keepAliveOf = (settings: Settings): Server["keepAlive"] => {
  const numberOf = (name: string, ofLinux: number): number => {
    const [, value] =
      Object.entries(settings).findLast(([key]) => key.toLowerCase() === `tcp_keepalives_${name}`) ?? [];
    const [, number, unit = "s"] = /([\d.]+)\s*([a-z]+)?/.exec(String(value)) ?? [];
    return Math.round(Number(number) * (secondsByUnit[unit] ?? 1)) || ofLinux;
  };
  return {
    idleUs: numberOf("idle", 7_200) * 1e6,
    intervalUs: numberOf("interval", 75) * 1e6,
    count: numberOf("count", 9),
  };
};

/** `folder` is that of the system's file. */
export const findPostgres = async (options: PostgresOptions, folder: string): Promise<Server> => {
  const program = findTool(["postgres"], "postgresql");
  if (serversRunAsRoot())
    throw missing(`Postgres refuses to run as root, and root can't switch users here: ${rootRemedy}.`);
  const [version = "?"] = /\d+[.a-z]*\d*/.exec(await versionTextOf(program)) ?? [];
  const major = Number.parseInt(version, 10);
  const settings: Settings = {
    ...defaults,
    // Without it, each start fills a file with zeros.
    ...(major >= 14 && { min_dynamic_shared_memory: "4MB" }),
    ...options.settings,
    ...fixed,
    ...(major >= 18 && { io_method: "sync" }),
  };
  return {
    program,
    args: ["-D", ".", ...Object.entries(settings).map(([name, value]) => `--${name}=${value}`)],
    socket: ".s.PGSQL.5432",
    version: `postgres ${version}`,
    isTested: testedMajors.includes(major),
    port: 5432,
    // After SIGTERM, Postgres waits for all clients to leave.
    stopSignal: "SIGINT",
    keepAlive: keepAliveOf(settings),
    prepare: (supervisor, seed) => prepare(program, options, folder, supervisor, seed),
    relay: (supervisor, remark) => new PostgresRelay(supervisor, remark),
    dialogue: (name) => new PostgresDialogue(name),
  };
};
