// `npm run bench -- startup [--rounds N] [--pglite FOLDER]`
//
// Measures what a store costs a test: the time from its start to the first acknowledged write. FOLDER must have
// @electric-sql/pglite installed.
import { execFileSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { connect } from "node:net";
import { availableParallelism, loadavg, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { freePort, start, terminate } from "./service/processes.ts";

const { values } = parseArgs({
  options: { rounds: { type: "string", default: "7" }, pglite: { type: "string" }, sample: { type: "string" } },
});

type Stop = () => Promise<unknown>;

const pollMs = 2;
const pollsMax = 10_000;
const startsPerProcess = 4;

/** Polls on a raw socket until the request succeeds, so that no client library adds to the measured time. */
const awaitAnswer = async (port: number, request: string, answer: string): Promise<void> => {
  for (let polls = 0; polls < pollsMax; polls++) {
    const socket = connect(port, "127.0.0.1");
    socket.write(request);
    const [bytes] = await once(socket, "data").catch(() => [""]);
    socket.destroy();
    if (String(bytes).startsWith(answer)) return;
    await sleep(pollMs);
  }
  throw new Error(`no answer on port ${port}`);
};

const quorate = async (replicas: number): Promise<Stop> => {
  const cluster = await (await import("quorate/testing")).testCluster({ replicas });
  await cluster.client.put("a", "1");
  return () => cluster.close();
};

const redis = async (folder: string): Promise<Stop> => {
  const port = await freePort();
  const server = start("redis-server", ["--bind", "127.0.0.1", "--port", `${port}`, "--save", "", "--dir", folder]);
  process.once("exit", () => server.kill());
  await awaitAnswer(port, "SET a 1\r\n", "+OK");
  return () => terminate(server);
};

const etcd = async (folder: string, ...options: readonly string[]): Promise<Stop> => {
  const ports = await Promise.all([freePort(), freePort()]);
  const [client, peer] = ports.map((port) => `http://127.0.0.1:${port}`);
  const server = start("etcd", [
    `--data-dir=${folder}`,
    `--listen-client-urls=${client}`,
    `--advertise-client-urls=${client}`,
    `--listen-peer-urls=${peer}`,
    `--initial-advertise-peer-urls=${peer}`,
    `--initial-cluster=default=${peer}`,
    ...options,
  ]);
  process.once("exit", () => server.kill());
  const body = JSON.stringify({ key: btoa("a"), value: btoa("1") });
  const put = `POST /v3/kv/put HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: ${body.length}\r\n\r\n${body}`;
  await awaitAnswer(ports[0], put, "HTTP/1.1 200");
  return () => terminate(server);
};

const fromPgliteFolder = createRequire(resolve(values.pglite ?? ".", "index.js"));

const pglite = async (): Promise<Stop> => {
  const database = new (fromPgliteFolder("@electric-sql/pglite").PGlite)();
  await database.exec("create table t(a int); insert into t values (1)");
  return () => database.close();
};

const versionOf = (command: string): string | undefined =>
  /\d+\.\d+\.\d+/.exec(spawnSync(command, ["--version"], { encoding: "utf8" }).stdout ?? "")?.[0];

const systems: readonly {
  readonly name: string;
  readonly how: string;
  readonly open: (folder: string) => Promise<Stop>;
}[] = [
  { name: "quorate", how: "3 replicas", open: () => quorate(3) },
  { name: "quorate", how: "1 replica", open: () => quorate(1) },
  { name: "redis-server", how: "1 server", open: redis },
  { name: "etcd", how: "1 member", open: etcd },
  {
    name: "etcd",
    how: "1 member, 10 ms elections",
    open: (folder) => etcd(folder, "--heartbeat-interval=2", "--election-timeout=10"),
  },
  { name: "pglite", how: "in memory", open: pglite },
];

/** Runs in a new process, so that the first start includes loading and compiling. */
const sample = async (at: number): Promise<void> => {
  for (let starts = 0; starts < startsPerProcess; starts++) {
    const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));
    const startMs = performance.now();
    const stop = await systems[at]!.open(folder);
    const upMs = performance.now();
    await stop();
    console.log(upMs - startMs, performance.now() - upMs);
    rmSync(folder, { recursive: true });
  }
};

const median = (timesMs: readonly number[]): string =>
  timesMs.toSorted((a, b) => a - b)[timesMs.length >> 1]!.toFixed();

const row = (name: string, ...cells: readonly string[]): void =>
  console.log(name.padEnd(42) + cells.map((cell) => cell.padStart(12)).join(""));

const compare = (rounds: number): void => {
  if (!Number.isInteger(rounds) || rounds < 1) throw new RangeError("--rounds must be a whole number from 1");
  const versions: { readonly [name: string]: string | undefined } = {
    quorate: createRequire(import.meta.url)("quorate/package.json").version,
    "redis-server": versionOf("redis-server"),
    etcd: versionOf("etcd"),
    pglite: values.pglite && fromPgliteFolder("./node_modules/@electric-sql/pglite/package.json").version,
  };
  console.log(`Milliseconds until the first write is answered; medians of ${rounds} processes.`);
  console.log(
    `Node ${process.versions.node}, ${availableParallelism()} cores, load ${loadavg()[0]!.toFixed(1)}. The first start includes the import.\n`,
  );
  row("", "first start", "later ones", "stop");
  for (const [at, { name, how }] of systems.entries()) {
    if (versions[name] === undefined) {
      row(name, name === "pglite" ? "not measured: give --pglite FOLDER" : "not measured: not on PATH");
      continue;
    }
    const args = [fileURLToPath(import.meta.url), ...process.argv.slice(2), "--sample", `${at}`];
    const samples = Array.from({ length: rounds }, () =>
      execFileSync(process.execPath, args, { encoding: "utf8" })
        .trim()
        .split("\n")
        .map((line) => line.split(" ").map(Number) as [number, number]),
    );
    const later = samples.flatMap((starts) => starts.slice(1));
    row(
      `${name} ${versions[name]}, ${how}`,
      median(samples.map(([first]) => first![0])),
      median(later.map(([upMs]) => upMs)),
      median(later.map(([, stopMs]) => stopMs)),
    );
  }
};

if (values.sample === undefined) compare(Number(values.rounds));
else await sample(Number(values.sample));
