// `npm run bench -- maelstrom [--json]`
//
// Measures the router of `quorate maelstrom test` through the command, beside the least that any router must do with the
// same nodes: a bare pipe for the rate, and a timer for each line for the delay.
import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { figure, type Measurement, measurementsText } from "./support/measurement.ts";

const command = fileURLToPath(new URL("../../dist/cli/main.js", import.meta.url));
const program = fileURLToPath(new URL("maelstrom/node.js", import.meta.url));
const store = mkdtempSync(join(tmpdir(), "quorate-bench-"));
const bounceSeconds = 5;
const [challengeSeconds, challengeNodes, latencyMs] = [30, 25, 100];

const test = (
  options: string,
  mode: string,
): { folder: string; statistics: { lag: { p99: number }; messages: { servers: { received: number } } } } => {
  const args = [command, "maelstrom", "test", "--json", "--store", store, ...options.split(" ")];
  return JSON.parse(
    spawnSync(process.execPath, [...args, "--bin", process.execPath, program, mode], { encoding: "utf8" }).stdout,
  );
};

const request = (node: ChildProcessWithoutNullStreams, body: object): boolean =>
  node.stdin.write(`${JSON.stringify({ src: "c0", body })}\n`);

const startNodes = async (count: number, mode: string): Promise<readonly ChildProcessWithoutNullStreams[]> => {
  const names = Array.from({ length: count }, (_, at) => `n${at}`);
  // Like the nodes of the command, each has its own session, which Linux schedules as a group.
  const nodes = names.map(() => spawn(process.execPath, [program, mode], { detached: true }));
  for (const [at, node] of nodes.entries()) {
    node.stdin.on("error", () => undefined);
    request(node, { type: "init", node_id: names[at], node_ids: names });
  }
  await Promise.all(nodes.map(({ stdout }) => once(stdout, "readable")));
  return nodes;
};

const pipedRate = async (): Promise<number> => {
  const nodes = await startNodes(2, "bounce");
  let lines = 0;
  for (const [at, { stdout }] of nodes.entries()) {
    // The first line is the reply to init.
    const first = stdout.read() as Buffer;
    stdout.unshift(first.subarray(first.indexOf(10) + 1));
    stdout.pipe(nodes[1 - at]!.stdin);
    stdout.on("data", (chunk: Buffer) => {
      for (let end = chunk.indexOf(10); end >= 0; end = chunk.indexOf(10, end + 1)) lines++;
    });
  }
  await sleep(bounceSeconds * 1_000);
  for (const node of nodes) node.kill();
  return lines / bounceSeconds;
};

const relayedDelays = async (): Promise<string> => {
  const nodes = await startNodes(challengeNodes, "timed");
  let logs = "";
  for (const node of nodes) {
    createInterface({ input: node.stderr }).on("line", (line) => (logs += `${line}\n`));
    createInterface({ input: node.stdout }).on("line", (line) => {
      const to = nodes[Number(/"dest":"n(\d+)"/.exec(line)?.[1])];
      if (to !== undefined) setTimeout(() => to.stdin.write(`${line}\n`), latencyMs);
    });
  }
  for (let sent = 0; sent < 12 * challengeNodes; sent++) {
    request(nodes[sent % challengeNodes]!, { type: "read" });
    await sleep(10);
  }
  await sleep(challengeSeconds * 1_000);
  for (const node of nodes) node.kill();
  return logs;
};

const delaysIn = (runFolder: string): string => {
  const folder = join(runFolder, "node-logs");
  return readdirSync(folder)
    .map((name) => readFileSync(join(folder, name), "utf8"))
    .join("\n");
};

/** The time that messages took beyond their latency. */
const added = (logs: string, quantile: number): number => {
  const delays = Float64Array.from(logs.match(/\S+/g)!, Number).sort();
  return delays[Math.floor(delays.length * quantile)]! - latencyMs;
};

const load = loadavg()[0]!;
const bounced = test(`-w echo --node-count 2 --rate 100 --time-limit ${bounceSeconds}`, "bounce");
const [rate, peerRate] = [bounced.statistics.messages.servers.received / bounceSeconds, await pipedRate()];
const challenge = test("--challenge 3d", "timed");
const [routed, relayed] = [delaysIn(challenge.folder), await relayedDelays()];
rmSync(store, { recursive: true });

const measurements: readonly Measurement[] = [
  {
    what: "messages a second, beside a bare pipe",
    measured: rate / peerRate,
    unit: "×",
    beside: `${figure(rate)} / ${figure(peerRate)}; load before the run ${load.toFixed(1)}`,
  },
  ...Object.entries({ median: 0.5, p99: 0.99 }).map(([name, quantile]) => ({
    what: `delay added to a message in challenge 3d, ${name}`,
    measured: added(routed, quantile),
    unit: "ms",
    beside: `${figure(added(routed, quantile) / added(relayed, quantile))} × the ${figure(added(relayed, quantile))} ms of a bare relay`,
  })),
  { what: "of that, the router's own lag, p99", measured: challenge.statistics.lag.p99, unit: "ms" },
];
console.log(
  process.argv.includes("--json") ? JSON.stringify({ measurements }, null, 2) : measurementsText(measurements),
);
