import { setTimeout as sleep } from "node:timers/promises";
import { type CoordinationVerdict, checkCoordination } from "quorate/check";
import { bytesOf, KeyValueClient, QueryError } from "#internals";
import { Cluster } from "./cluster.ts";
import { startCoordination } from "./coordination.ts";
import { CoordinationLoad } from "./coordination-load.ts";
import type { Fault, FaultContext } from "./fault-context.ts";
import { revealing } from "./faults.ts";
import { awaitConvergence, healAll } from "./healing.ts";
import { HistoryRecorder } from "./history-recorder.ts";
import type { NetworkKind } from "./network.ts";
import { OnlineChecker } from "./online-checker.ts";
import type { ChaosOptions } from "./options.ts";
import { type Protocol, protocols } from "./protocols.ts";
import { Random } from "./random.ts";
import { Load } from "./register-load.ts";
import type { Consensus } from "./replica-ipc.ts";
import { type Counted, Tally } from "./tally.ts";
import { type FinalState, type Findings, guaranteeTexts, verdictOf } from "./verdict.ts";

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
  /** The expected faults and code paths that the run didn't cover. */
  readonly neverHappened: readonly Counted[];
  /** The verdicts on watches, leases and locks. Empty with PBFT. */
  readonly guarantees: readonly CoordinationVerdict[];
  readonly violations: readonly string[];
  readonly unknowns: readonly string[];
}

/** The replicas could not be started at all. */
export class StartError extends Error {}

const storage = { syncMs: 4, parts: 4, snapshotEvery: 100, entriesKept: 50 } as const;
/** Long enough for elections and for queues to fill. Short runs scale outages down to fit in every fault. */
const outageMsMax = 2_500;
const outagesPerRun = 10;
/** The first fault waits for this many completed operations, so that there is data to lose. */
const operationsFirst = 300;
/** Some paths depend on timing, such as a kill in the middle of a write. Extra rounds try to cover them. */
const extraRoundsMax = 3;
const revealingAttemptsMax = 10;
const faultMsMax = 300_000;

const decoder = new TextDecoder();

/** Clients wait for a cluster without a limit, so a fault that leaves it without a leader would never end. */
const injectOne = async (fault: Fault, context: FaultContext): Promise<void> => {
  const ended = new AbortController();
  const late = sleep(faultMsMax, undefined, { signal: ended.signal }).then(() => {
    const statuses = JSON.stringify([...context.cluster.statuses]);
    throw new Error(`a fault has not ended after ${faultMsMax / 1_000} s. The replicas report ${statuses}`);
  });
  await Promise.race([fault(context), late]).finally(() => ended.abort());
};

/** Injects every fault once per round, in random order. The round that passes `until` is the last. */
const injectRounds = async (
  context: FaultContext,
  { faults, gapMs }: Protocol,
  until: number,
  isDone: () => boolean,
  onRound: () => void,
): Promise<void> => {
  const { random } = context;
  do {
    for (const fault of random.shuffled(faults)) {
      await injectOne(fault, context);
      await sleep(random.between(...gapMs));
      if (isDone()) return;
    }
    onRound();
  } while (performance.now() < until);
};

/** The second fault sequence. It starts after the first round and overlaps with the main sequence. */
const injectOverlapping = async (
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

/** Runs both fault sequences, and then extra rounds while an expected event is missing. */
const inject = async (
  context: Omit<FaultContext, "random">,
  protocol: Protocol,
  seed: number,
  seconds: number,
  isDone: () => boolean,
): Promise<void> => {
  let isOver = false;
  let secondSequence: Promise<void> | null = null;
  const until = performance.now() + seconds * 1_000;
  await injectRounds({ ...context, random: new Random(seed) }, protocol, until, isDone, () => {
    secondSequence ??= injectOverlapping({ ...context, random: new Random(seed + 1) }, protocol, () => isOver);
  });
  isOver = true;
  await secondSequence;
  const extra = { ...context, random: new Random(seed + 2) };
  const isComplete = (): boolean => isDone() || context.tally.uncovered.length === 0;
  for (let round = 0; round < extraRoundsMax && !isComplete(); round++)
    await injectRounds(extra, protocol, until, isComplete, () => undefined);
};

/** Reads the whole store, and records a final get of each key in the history. */
const readAll = async (client: KeyValueClient, load: Load, recorder: HistoryRecorder): Promise<FinalState> => {
  const values = new Map<string, string>();
  const versions = new Map<string, number>();
  let revision = 0;
  await recorder.recordReads([...load.keys], async () => {
    const result = await client.connection.query({ key: "\0", end: "\0" });
    if (result.kind === "refused") throw new Error(`the store refused the final read: ${result.why}`);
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

/** Reads the final state and runs the checks. A healed cluster that doesn't answer is a violation. */
const checkFinalState = async (cluster: Cluster, load: Load, recorder: HistoryRecorder): Promise<Findings> => {
  await using client = await KeyValueClient.open({ cluster: cluster.clusterFile, timeoutMs: 30_000 });
  try {
    return verdictOf(recorder, load, await readAll(client, load, recorder));
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    return { violations: [`after healing, the cluster does not answer: ${error.message}`], unknowns: [] };
  }
};

/**
 * Runs one Jepsen-style test. It starts a cluster, records the history of concurrent clients, and injects faults in
 * rounds. Then it heals everything, waits for the replicas to converge, and checks the history and the final state.
 * Faults and rare code paths are counted, so a run that misses one fails instead of passing vacuously.
 */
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
    await protocol.bootstrap(cluster, new Random(seed ^ 0xf0), tally);
    if (tally.violations.length > 0) throw new StartError(tally.violations.join("; "));
    load.otherRevisions = await firstWrite(cluster);
    if (consensus === "raft") await startCoordination(coordination, cluster.clusterFile);
    await load.start(cluster.clusterFile, tally);
    while (recorder.operations < operationsFirst && tally.violations.length === 0) await sleep(20);
    const checker = new OnlineChecker(recorder, coordination.records);
    const isDone = (): boolean => tally.violations.length > 0 || checker.hasViolation;
    const context = {
      cluster,
      load,
      coordination,
      overlap: { isSuspended: false, current: Promise.resolve() },
      tally,
      ...storage,
      outageMsMax: Math.min(outageMsMax, (seconds * 1_000) / outagesPerRun),
    };
    const first = broken === null ? undefined : revealing[broken];
    for (let attempt = 0; first !== undefined && attempt < revealingAttemptsMax && !isDone(); attempt++)
      await injectOne(first, { ...context, random: new Random(seed + attempt) });
    if (!isDone()) await inject(context, protocol, seed, seconds, isDone);
    checker.stop();
    await healAll(cluster);
    await load.stop();
    load.otherRevisions += await coordination.finish();
    const disagreement = await awaitConvergence(cluster);
    if (disagreement !== null) disagreements.push(disagreement);
    findings = await checkFinalState(cluster, load, recorder);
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
    neverHappened: tally.uncovered,
    guarantees,
    violations: [
      ...tally.violations,
      ...disagreements,
      ...findings.violations,
      ...guaranteeTexts(guarantees, "violated"),
    ],
    unknowns: [...findings.unknowns, ...guaranteeTexts(guarantees, "unknown")],
  };
};
