import { type ChildProcess, spawn } from "node:child_process";
import { get } from "node:http";
import { createHistogram } from "node:perf_hooks";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { Address } from "quorate/node";
import {
  addressText,
  CommandError,
  KeyValueClient,
  leaderIn,
  makeLocalCluster,
  readLocalCluster,
  replicaNodeOptions,
} from "#internals";
import type { ChaosOptions } from "./options.ts";
import { StartError } from "./run.ts";

/** The result of `--calm`, a run without faults. */
export interface CalmResult {
  readonly replicas: number;
  readonly seconds: number;
  readonly outstanding: number;
  /** The rate limit in puts per second, or null for none. */
  readonly rate: number | null;
  readonly puts: number;
  readonly failed: { readonly [why: string]: number };
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly longestMs: number;
  /** How often the client retried on another replica. It should be 0 with a stable leader. */
  readonly othersAsked: number;
  readonly termAtFirst: number;
  readonly termAtLast: number;
  readonly leaderAtFirst: number;
  readonly leaderAtLast: number | null;
  /** The longest event loop delay of each replica. */
  readonly loopHeldMs: { readonly [replica: string]: number };
  readonly violations: readonly string[];
}

const command = fileURLToPath(new URL("../../dist/cli/main.js", import.meta.url));
const valueBytes = 256;
const keyCount = 10_000;
const pollMs = 1_000;
const startMsMax = 30_000;
const timeoutMs = 30_000;
const warmUpMs = 2_000;

const keyOf = (count: number): string => `key/${String((count * 7_919) % keyCount).padStart(8, "0")}`;

const fetchText = (address: Address, path: string): Promise<string> =>
  new Promise((resolve, reject) => {
    get(`http://${addressText(address)}${path}`, (response) => {
      let text = "";
      response.setEncoding("utf8");
      response.on("data", (part: string) => {
        text += part;
      });
      response.on("end", () => resolve(text));
    }).on("error", reject);
  });

const gauge = (text: string, name: string): number => Number(new RegExp(`^${name} (.*)$`, "m").exec(text)?.[1]);

const terminate = (child: ChildProcess): Promise<void> =>
  new Promise((resolve) => {
    if (child.exitCode !== null || child.signalCode !== null) return resolve();
    child.once("exit", () => resolve());
    child.kill("SIGTERM");
    setTimeout(() => child.kill("SIGKILL"), 5_000).unref();
  });

/** Sends puts and records their latencies and failures. */
class CalmLoad {
  readonly latencies = createHistogram();
  readonly failed = new Map<string, number>();
  puts = 0;
  #sent = 0;
  #stopping = false;
  readonly #client: KeyValueClient;
  readonly #value = Buffer.alloc(valueBytes, "x");
  readonly #rate: number | null;
  readonly #started = performance.now();

  constructor(client: KeyValueClient, rate: number | null) {
    this.#client = client;
    this.#rate = rate;
  }

  stop(): void {
    this.#stopping = true;
  }

  /** Keeps one put outstanding until the load is stopped. */
  async run(): Promise<void> {
    while (!this.#stopping) {
      const turn = this.#sent++;
      if (this.#rate !== null) {
        const due = this.#started + (turn * 1_000) / this.#rate;
        const early = due - performance.now();
        if (early > 1) await sleep(early);
      }
      const from = performance.now();
      try {
        await this.#client.put(keyOf(turn), this.#value);
        this.puts++;
        this.latencies.record(Math.max(1, Math.round((performance.now() - from) * 1_000)));
      } catch (error) {
        const why = error instanceof CommandError ? error.why : String(error);
        this.failed.set(why, (this.failed.get(why) ?? 0) + 1);
      }
    }
  }
}

interface Leadership {
  readonly leader: number | null;
  readonly term: number;
}

/** The highest term that any replica reports, and the leader of that term. */
const currentLeadership = async (client: KeyValueClient): Promise<Leadership> => {
  const reports = [...(await client.connection.status()).values()];
  const term = Math.max(...reports.map((report) => report?.term ?? 0));
  const leader = leaderIn(reports);
  return { leader: leader?.term === term ? leader.member : null, term };
};

const awaitLeader = async (client: KeyValueClient): Promise<Leadership> => {
  const until = performance.now() + startMsMax;
  for (;;) {
    const lead = await currentLeadership(client).catch(() => null);
    if (lead !== null && lead.leader !== null) return lead;
    if (performance.now() > until) throw new StartError("no leader was elected");
    await sleep(50);
  }
};

/** Polls the replicas every second, and appends each change of term or leader to `changes`. */
const watchTerms = async (
  client: KeyValueClient,
  first: Leadership,
  until: number,
  changes: string[],
): Promise<Leadership> => {
  let last = first;
  const started = performance.now();
  while (performance.now() < until) {
    await sleep(Math.min(pollMs, Math.max(1, until - performance.now())));
    const now = await currentLeadership(client).catch(() => last);
    if (now.term !== last.term || (now.leader !== last.leader && now.leader !== null))
      changes.push(
        `after ${Math.round((performance.now() - started) / 1_000)} s the term went from ${last.term} to ${now.term}, the leader from ${last.leader} to ${now.leader}`,
      );
    last = now;
  }
  return last;
};

/**
 * Puts load on unmodified `quorate serve` processes and injects no faults. The run fails if there is an election,
 * because followers must not mistake a busy leader for a crashed one.
 */
export const runCalm = async (
  directory: string,
  { seconds, replicas, outstanding, rate }: ChaosOptions,
): Promise<CalmResult> => {
  const { clusterFile, replicaFiles } = await makeLocalCluster({ directory, cluster: "calm", replicas });
  const { file } = readLocalCluster(directory);
  const violations: string[] = [];
  let isOver = false;
  const children = [...replicaFiles].map(([id, replicaFile]) => {
    const child = spawn(process.execPath, [...replicaNodeOptions, command, "serve", "--config", replicaFile], {
      stdio: ["ignore", "ignore", "inherit"],
    });
    child.once("exit", (code, signal) => {
      if (!isOver) violations.push(`replica ${id} exited unexpectedly: ${signal ?? `code ${code}`}`);
    });
    return child;
  });
  process.once("exit", () => {
    for (const child of children) child.kill("SIGKILL");
  });
  let othersAsked = 0;
  try {
    await using client = await KeyValueClient.open({
      cluster: clusterFile,
      timeoutMs,
      onMark: (_module, name) => {
        if (name === "another server is asked") othersAsked++;
      },
    });
    await awaitLeader(client);
    await client.put("first", "1");
    // Let the first election finish and all connections open before the measurement starts.
    await sleep(warmUpMs);
    const first = await awaitLeader(client);
    othersAsked = 0;
    const load = new CalmLoad(client, rate);
    const callers = Array.from({ length: outstanding }, () => load.run());
    const last = await watchTerms(client, first, performance.now() + seconds * 1_000, violations);
    load.stop();
    await Promise.all(callers);
    const loopHeldMs: { [replica: string]: number } = {};
    for (const { id, admin } of file.members)
      if (admin !== undefined)
        loopHeldMs[id] = Math.round(
          1_000 * gauge(await fetchText(admin, "/metrics").catch(() => ""), "quorate_event_loop_delay_max_seconds"),
        );
    if (last.term !== first.term)
      violations.push(`the term rose from ${first.term} to ${last.term}: there were elections`);
    for (const [why, count] of load.failed) violations.push(`${count} puts failed: ${why}`);
    const { latencies } = load;
    return {
      replicas,
      seconds,
      outstanding,
      rate,
      puts: load.puts,
      failed: Object.fromEntries(load.failed),
      p50Ms: latencies.percentile(50) / 1_000,
      p99Ms: latencies.percentile(99) / 1_000,
      longestMs: latencies.max / 1_000,
      othersAsked,
      termAtFirst: first.term,
      termAtLast: last.term,
      leaderAtFirst: first.leader!,
      leaderAtLast: last.leader,
      loopHeldMs,
      violations,
    };
  } finally {
    isOver = true;
    await Promise.all(children.map(terminate));
  }
};
