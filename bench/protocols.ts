// `npm run bench -- protocols [--json] [--seconds N] [--replicas 4,7,13] [--only lab|pbft|raft] [--clients N]`
//
// Compares the messages per operation with the textbook formulas. The lab's protocols are simulated. PBFT and Raft run
// as local processes with synced disks and without TLS.

import { mkdtempSync, rmSync } from "node:fs";
import { cpus, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { messageCounts } from "./protocols/index.ts";
import { messagesPerOperation } from "./protocols/message-count.ts";
import { type LoadResult, load } from "./service/load.ts";
import { messageDelays } from "./service/message-delays.ts";
import { type Consensus, type ProtocolCluster, startProtocol } from "./service/protocol-cluster.ts";
import { option } from "./support/options.ts";

interface Row extends LoadResult {
  readonly consensus: Consensus;
  readonly replicas: number;
  /** Messages between replicas, per put. */
  readonly messages: number;
  readonly syncs: number;
  /** CPU time of all replicas, per put. */
  readonly cpuUs: number;
}

const json = process.argv.includes("--json");
const seconds = Number(option("seconds") ?? 4);
const sizes = (option("replicas") ?? "4,7,13").split(",").map(Number);
const protocols = (["raft", "pbft"] as const).filter((name) => (option("only") ?? name) === name);

/** While a client has a request in flight, it batches further puts into its next request. */
const clients = Number(option("clients") ?? 1);
const value = Buffer.alloc(256, 120);

/** The textbook cost of one command: messages between replicas, and message delays until the client's response. */
const textbook: {
  readonly [K in Consensus]: (replicas: number) => { readonly messages: number; readonly delays: number };
} = {
  // The leader sends the entry, and the followers acknowledge it.
  raft: (n) => ({ messages: 2 * (n - 1), delays: 4 }),
  // Pre-prepare to n - 1, prepare from n - 1 to n - 1, commit from n to n - 1.
  pbft: (n) => ({ messages: n - 1 + (n - 1) ** 2 + n * (n - 1), delays: 5 }),
};

const measure = async (cluster: ProtocolCluster, outstanding: number): Promise<Row> => {
  const { consensus, replicas } = cluster;
  // Let lagging replicas catch up, then measure the idle traffic so that it can be subtracted.
  await sleep(1_000);
  const idle = await cluster.counters();
  const idleFrom = performance.now();
  await sleep(1_000);
  const before = await cluster.counters();
  const from = performance.now();
  let puts = 0;
  const result = await load(outstanding, seconds, () => cluster.put(`key/${puts++ % 10_000}`, value));
  const after = await cluster.counters();
  const idleShare = (performance.now() - from) / (from - idleFrom);
  const each = (name: keyof typeof idle): number =>
    (after[name] - before[name] - (before[name] - idle[name]) * idleShare) / puts;
  const cpuUs = each("cpuSeconds") * 1e6;
  return { ...result, consensus, replicas, messages: each("messages"), syncs: each("syncs"), cpuUs };
};

const line = ({
  consensus,
  replicas,
  outstanding,
  messages,
  syncs,
  cpuUs,
  perSecond,
  p50Ms,
  p99Ms,
  failed,
}: Row): string =>
  [
    `${consensus}  n = ${String(replicas).padEnd(2)} ${String(outstanding).padStart(4)} open`,
    `${messages.toFixed(2).padStart(7)} messages  ${syncs.toFixed(2).padStart(6)} syncs`,
    `${cpuUs.toFixed(0).padStart(7)} µs CPU  ${Math.round(perSecond).toString().padStart(6)}/s`,
    ` p50 ${p50Ms.toFixed(1).padStart(6)} ms  p99 ${p99Ms.toFixed(1).padStart(6)} ms${failed > 0 ? `  ${failed} failed` : ""}`,
  ].join(" ");

const print = (text: string): void => {
  if (!json) console.log(text);
};

const countInLab = (): readonly object[] => {
  print("Messages per operation in simulated runs without faults (by the formula)\n");
  return messageCounts.map((count) => {
    const { name, scenario, formula } = count;
    const sizes = count.sizes.map((n) => ({
      n,
      messages: messagesPerOperation(count, n),
      expected: count.expected(n),
    }));
    const cells = sizes.map(
      ({ n, messages, expected }) => `n = ${n}: ${messages.toFixed(1)} (${+expected.toFixed(1)})`,
    );
    print(
      `${name}: ${formula}\n  ${cells
        .map((cell) => cell.padEnd(25))
        .join("")
        .trimEnd()}`,
    );
    return { name, scenario, formula, sizes };
  });
};

const main = async (): Promise<void> => {
  const lab = (option("only") ?? "lab") === "lab" ? countInLab() : [];
  print(
    `\nNode ${process.version}, ${cpus().length} × ${cpus()[0]?.model.trim() ?? "unknown processor"}; each figure is for one put`,
  );
  const rows: Row[] = [];
  const formulas = sizes.flatMap((replicas) =>
    protocols.map((consensus) => ({
      consensus,
      replicas,
      ...textbook[consensus](replicas),
      simulatedDelays: messageDelays(consensus),
    })),
  );
  for (const { consensus, replicas, messages, delays, simulatedDelays } of formulas) {
    print(
      `\n${consensus}, ${replicas} replicas: ${messages} messages and ${delays} message delays by the textbook, ${simulatedDelays} delays in the simulator`,
    );
    const directory = mkdtempSync(join(tmpdir(), "quorate-protocols-"));
    const cluster = await startProtocol(join(directory, "data"), consensus, replicas, clients);
    try {
      await load(64, seconds, (count) => cluster.put(`key/${count % 10_000}`, value));
      for (const outstanding of [1, 256]) {
        rows.push(await measure(cluster, outstanding));
        print(line(rows.at(-1)!));
      }
    } finally {
      await cluster.stop();
      rmSync(directory, { recursive: true, force: true });
    }
  }
  const best = rows.find((row) => row.consensus === "pbft" && row.replicas === 4 && row.outstanding === 256);
  if (json) console.log(JSON.stringify({ node: process.version, lab, formulas, rows }, null, 2));
  else if (best !== undefined)
    print(`\nPBFT with 4 replicas and 256 open puts: ${Math.round(best.perSecond)} a second`);
};

await main();
