import { setTimeout as sleep } from "node:timers/promises";
import { type CoordinationVerdict, checkCoordination } from "quorate/check";
import { bytesOf } from "quorate/machines";
import { KeyValueClient, QueryError } from "#internals";
import { Cluster } from "./cluster.ts";
import { startCoordination } from "./coordination.ts";
import { CoordinationLoad } from "./coordination-load.ts";
import type { FaultContext } from "./fault-context.ts";
import { agree, mend } from "./healing.ts";
import { HistoryRecorder } from "./history-recorder.ts";
import { Load } from "./load.ts";
import type { NetworkKind } from "./network.ts";
import type { ChaosOptions } from "./options.ts";
import type { Consensus } from "./orders.ts";
import { type Protocol, protocols } from "./protocols.ts";
import { Random } from "./random.ts";
import { type Counted, Tally } from "./tally.ts";
import { type Final, type Findings, guaranteeTexts, verdictOf } from "./verdict.ts";
import { Watch } from "./watch.ts";

/** What a run came to. */
export interface ChaosResult {
  readonly seed: number;
  readonly consensus: Consensus;
  readonly replicas: number;
  readonly broken: string | null;
  readonly network: NetworkKind;
  readonly seconds: number;
  readonly operations: number;
  readonly indeterminate: number;
  readonly counts: { readonly [name in Counted]?: number };
  /** What never happened, so that the run says nothing of it. */
  readonly neverHappened: readonly Counted[];
  /** Of watches, leases and locks; none with PBFT. */
  readonly guarantees: readonly CoordinationVerdict[];
  readonly violations: readonly string[];
  readonly unknowns: readonly string[];
}

/** The replicas could not be started at all. */
export class StartError extends Error {}

const storage = { syncMs: 4, parts: 4, snapshotEvery: 100, entriesKept: 50 } as const;
/** Outages: long enough for elections and full queues; in a short run shorter, so that every fault has its turn. */
const outageMsMax = 2_500;
const outagesPerRun = 10;
/** Operations that are answered before the first fault: it should have something to take away. */
const operationsFirst = 300;
/** Some paths need luck, such as a kill in the middle of a write. A run goes on until all were taken, for so many rounds. */
const extraRoundsMax = 3;

const decoder = new TextDecoder();

/** Injects every fault once a round, in a new order each time. Ends with a round, after its time. */
const injectInTurn = async (
  context: FaultContext,
  { faults, gapMs }: Protocol,
  until: number,
  isDone: () => boolean,
  onRound: () => void,
): Promise<void> => {
  const { random } = context;
  do {
    for (const fault of random.shuffled(faults)) {
      await fault(context);
      await sleep(random.between(...gapMs));
      if (isDone()) return;
    }
    onRound();
  } while (performance.now() < until);
};

/** A second sequence, after the first round: faults that overlap. */
const injectBeside = async (
  context: FaultContext,
  { overlapping, gapMs }: Protocol,
  isOver: () => boolean,
): Promise<void> => {
  while (!isOver() && overlapping.length > 0) {
    if (!context.overlap.isSuspended) context.overlap.current = context.random.pick(overlapping)(context);
    await context.overlap.current;
    await sleep(context.random.between(...gapMs) * 8);
  }
};

/** Both sequences of faults. */
const inject = async (
  context: Omit<FaultContext, "random">,
  protocol: Protocol,
  seed: number,
  seconds: number,
  isDone: () => boolean,
): Promise<void> => {
  let isOver = false;
  let beside: Promise<void> | null = null;
  const until = performance.now() + seconds * 1_000;
  await injectInTurn({ ...context, random: new Random(seed) }, protocol, until, isDone, () => {
    beside ??= injectBeside({ ...context, random: new Random(seed + 1) }, protocol, () => isOver);
  });
  isOver = true;
  await beside;
  const extra = { ...context, random: new Random(seed + 2) };
  const isComplete = (): boolean => isDone() || context.tally.zeros.length === 0;
  for (let round = 0; round < extraRoundsMax && !isComplete(); round++)
    await injectInTurn(extra, protocol, until, isComplete, () => undefined);
};

/** Reads the whole store, as one read of each key of the history. */
const readAll = async (client: KeyValueClient, load: Load, recorder: HistoryRecorder): Promise<Final> => {
  const values = new Map<string, string>();
  const versions = new Map<string, number>();
  let revision = 0;
  await recorder.recordReads([...load.keys], async () => {
    const result = await client.connection.query({ key: "\0", end: "\0" });
    if (result.kind === "refused") throw new Error(`the store refused to be read: ${result.why}`);
    revision = result.revision;
    for (const { key, value, version } of result.response.entries) {
      const name = decoder.decode(Buffer.from(key, "latin1"));
      values.set(name, decoder.decode(typeof value === "string" ? Buffer.from(value, "latin1") : value));
      versions.set(name, version);
    }
    return values;
  });
  return { revision, values, versions };
};

const firstWrite = async (cluster: Cluster): Promise<number> => {
  await using client = await KeyValueClient.open({ cluster: cluster.clusterFile, timeoutMs: 30_000 });
  return await client.put("first", bytesOf(new Uint8Array()));
};

/** Reads what is there at the end, and judges; a cluster that is healed must answer. */
const look = async (cluster: Cluster, load: Load, recorder: HistoryRecorder): Promise<Findings> => {
  await using client = await KeyValueClient.open({ cluster: cluster.clusterFile, timeoutMs: 30_000 });
  try {
    return verdictOf(recorder, load, await readAll(client, load, recorder));
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    return { violations: [`healed, the cluster does not answer: ${error.message}`], unknowns: [] };
  }
};

/** Runs it: a cluster, a load, faults; then it heals and looks. */
export const runChaos = async (
  directory: string,
  { seconds, seed, consensus, replicas, broken, network, rate }: ChaosOptions,
): Promise<ChaosResult> => {
  const started = performance.now();
  const protocol = protocols[consensus];
  const liars = broken === "two-liars" ? (["to clients", "to clients"] as const) : protocol.liars;
  const tally = new Tally(protocol.counted);
  const recorder = new HistoryRecorder();
  const load = new Load(recorder, new Random(seed ^ 0x10ad), rate);
  const coordination = new CoordinationLoad(tally, new Random(seed ^ 0xc0));
  const cluster = await Cluster.make(directory, replicas, { consensus, liars, broken, ...storage }, network, tally);
  const disagreements: string[] = [];
  let findings: Findings;
  try {
    await protocol.found(cluster, new Random(seed ^ 0xf0), tally);
    if (tally.wrongs.length > 0) throw new StartError(tally.wrongs.join("; "));
    load.otherRevisions = await firstWrite(cluster);
    if (consensus === "raft") await startCoordination(coordination, cluster.clusterFile);
    await load.start(cluster.clusterFile, tally, consensus);
    while (recorder.operations < operationsFirst && tally.wrongs.length === 0) await sleep(20);
    const watch = new Watch(recorder, coordination.records);
    const isDone = (): boolean => tally.wrongs.length > 0 || watch.hasFound;
    const context = {
      cluster,
      load,
      coordination,
      overlap: { isSuspended: false, current: Promise.resolve() },
      tally,
      ...storage,
      outageMsMax: Math.min(outageMsMax, (seconds * 1_000) / outagesPerRun),
    };
    await inject(context, protocol, seed, seconds, isDone);
    watch.stop();
    await mend(cluster);
    await load.stop();
    load.otherRevisions += await coordination.finish();
    const disagreement = await agree(cluster);
    if (disagreement !== null) disagreements.push(disagreement);
    findings = await look(cluster, load, recorder);
  } finally {
    await cluster.stop();
  }
  const guarantees = consensus === "raft" ? checkCoordination(coordination.records) : [];
  return {
    seed,
    consensus,
    replicas,
    broken,
    network,
    seconds: Math.round((performance.now() - started) / 100) / 10,
    operations: recorder.operations,
    indeterminate: recorder.indeterminate,
    counts: Object.fromEntries(tally.counts),
    neverHappened: tally.zeros,
    guarantees,
    violations: [...tally.wrongs, ...disagreements, ...findings.violations, ...guaranteeTexts(guarantees, "violated")],
    unknowns: [...findings.unknowns, ...guaranteeTexts(guarantees, "unknown")],
  };
};
