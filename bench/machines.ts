// `npm run bench -- machines`: what transactions cost a custom state machine, beside release 0.6.0, where every replica
// executed the commands. Two clusters of three replicas take turns, so that a busy machine slows both alike. Each replica
// is probed as deploy/statefulset.yml does it. Linux only.
//   --seconds N, --rounds N, --json

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ServiceConnection } from "quorate/client";
import { currentBuild, releasedCommand } from "./service/builds.ts";
import { cpuSeconds, terminate } from "./service/processes.ts";
import { QuorateCluster } from "./service/quorate-cluster.ts";
import { figure, type Measurement, measurementsText } from "./support/measurement.ts";
import { machineText, option } from "./support/options.ts";
import { median } from "./support/processor-time.ts";

const seconds = Number(option("seconds") ?? 2);
const rounds = Number(option("rounds") ?? 3);
const probeMs = 2_000;

/** The bank of the manual, with accounts that are records. */
const bankOf = (records: number): string => `export default {
  name: "bank",
  version: 1,
  init: () => new Map(Array.from({ length: ${records} }, (_, id) => ["account " + id, { balance: 1e9, transfers: 0 }])),
  apply(accounts, { from, to, amount }) {
    const payer = accounts.get(from);
    if (payer.balance < amount) return "not enough";
    payer.balance -= amount;
    payer.transfers++;
    accounts.get(to).balance += amount;
    return "done";
  },
  query: (accounts, name) => accounts.get(name).balance,
};`;

type Client = ServiceConnection<object, string, string, number>;

interface Shape {
  readonly name: string;
  readonly clients: number;
  readonly outstanding: number;
}

const shapes: readonly Shape[] = [
  { name: "one call", clients: 1, outstanding: 1 },
  { name: "8 clients", clients: 8, outstanding: 8 },
  { name: "256 calls", clients: 1, outstanding: 256 },
];

interface Served {
  readonly leaderCpuUs: number;
  readonly medianMs: number;
}

/** A cluster that runs the bank, with its probes and its clients. */
class Bank implements AsyncDisposable {
  readonly cluster: QuorateCluster;
  readonly #records: number;
  readonly #clients: readonly Client[];
  readonly #probes: NodeJS.Timeout;
  #transfers = 0;

  private constructor(cluster: QuorateCluster, records: number, clients: readonly Client[]) {
    this.cluster = cluster;
    this.#records = records;
    this.#clients = clients;
    this.#probes = setInterval(() => void cluster.probe(), probeMs);
  }

  static async start(directory: string, command: string, records: number): Promise<Bank> {
    const machine = `${directory}.mjs`;
    writeFileSync(machine, bankOf(records));
    const cluster = await QuorateCluster.start({ directory, machine, watchesLoops: true }, command);
    const open = (): Promise<Client> => ServiceConnection.open({ cluster: cluster.clusterFile, timeoutMs: 60_000 });
    return new Bank(cluster, records, await Promise.all(Array.from({ length: 8 }, open)));
  }

  async serve({ clients, outstanding }: Shape): Promise<Served> {
    await this.#transfer(0);
    const pid = this.cluster.children.get(await this.#leader())!.pid!;
    const before = cpuSeconds([pid]);
    const endMs = performance.now() + 1_000 * seconds;
    const latencies: number[] = [];
    const call = async (_: unknown, caller: number): Promise<void> => {
      for (let startMs = performance.now(); startMs < endMs; startMs = performance.now()) {
        await this.#transfer(caller % clients);
        latencies.push(performance.now() - startMs);
      }
    };
    await Promise.all(Array.from({ length: outstanding }, call));
    return { leaderCpuUs: (1e6 * (cpuSeconds([pid]) - before)) / latencies.length, medianMs: median(latencies) };
  }

  async changeLeader(): Promise<void> {
    await this.#clients[0]!.transferLeadership(((await this.#leader()) + 1) % 3);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#probes);
    await Promise.all(this.#clients.map((client) => client.close()));
    await Promise.all([...this.cluster.children.values()].map(terminate));
  }

  #transfer(client: number): Promise<string> {
    const count = this.#transfers++;
    const account = (step: number): string => `account ${(count * step) % this.#records}`;
    return this.#clients[client]!.execute({ from: account(7_919), to: account(104_729), amount: 3 });
  }

  async #leader(): Promise<number> {
    const reports = [...(await this.#clients[0]!.status()).values()];
    return reports.find((report) => report?.role === "leader")!.member;
  }
}

type Pair = readonly [current: Served, released: Served];

const ratioOf = (what: string, pairs: readonly Pair[], name: keyof Served, unit: string): Measurement => {
  const [current, released] = [0, 1].map((side) => figure(median(pairs.map((pair) => pair[side]![name]))));
  return {
    what,
    measured: median(pairs.map(([one, other]) => one[name] / other[name])),
    unit: "×",
    beside: `${current} ${unit}; 0.6.0 ${released} ${unit}`,
  };
};

const longestStepMs = ({ cluster }: Bank): number => Math.max(...cluster.loopStalls.map(({ ownMsMax }) => ownMsMax));

const measure = async (folder: string, released: string, records: number): Promise<readonly Measurement[]> => {
  await using current = await Bank.start(join(folder, `current-${records}`), currentBuild.command, records);
  await using old = await Bank.start(join(folder, `released-${records}`), released, records);
  const measurements: Measurement[] = [];
  const size = `${records.toLocaleString("en-US")} records`;
  for (const shape of shapes) {
    const pairs: Pair[] = [];
    // The first pair warms up the JIT compiler.
    while (pairs.length <= rounds) pairs.push([await current.serve(shape), await old.serve(shape)]);
    measurements.push(
      ratioOf(`${size}, ${shape.name}: the leader's CPU time per command`, pairs.slice(1), "leaderCpuUs", "µs"),
      ratioOf(`${size}, ${shape.name}: the median latency`, pairs.slice(1), "medianMs", "ms"),
    );
  }
  for (const bank of [current, old]) {
    await bank.changeLeader();
    await bank.serve(shapes[0]!);
  }
  const what = `${size}: the longest stall of a replica, with its start, snapshots and a new leader`;
  const beside = `0.6.0 ${figure(longestStepMs(old))} ms`;
  return [...measurements, { what, measured: longestStepMs(current), unit: "ms", beside }];
};

const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));
try {
  const released = releasedCommand("0.6.0", join(folder, "release"));
  const measurements = [...(await measure(folder, released, 100)), ...(await measure(folder, released, 100_000))];
  const isJson = process.argv.includes("--json");
  console.log(
    isJson ? JSON.stringify({ measurements }, null, 2) : `${machineText()}\n${measurementsText(measurements)}`,
  );
} finally {
  rmSync(folder, { recursive: true, force: true });
}
