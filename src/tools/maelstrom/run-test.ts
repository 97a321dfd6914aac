import type { TraceEvent, TraceHeader } from "../../model/index.ts";
import { Supervisor } from "../child-processes/supervisor.ts";
import type { Client } from "./client.ts";
import { Cluster, type ClusterOptions, type NodeFailure } from "./cluster.ts";
import { Draws } from "./draws.ts";
import { faultPlan } from "./fault-plan.ts";
import type { MessageCounts } from "./network.ts";
import { type FailureExample, type HistoryEvent, Recorder } from "./recorder.ts";
import type { Lag } from "./scheduler.ts";
import type { FaultKind, TestSettings } from "./settings.ts";
import { makeWorkload } from "./workloads/make-workload.ts";
import type { Workload } from "./workloads/workload.ts";

/** If requests fall behind their schedule, the runner catches up on at most this much time. */
const catchUpMsMax = 50;

export type Ending =
  | { readonly kind: "complete" }
  | { readonly kind: "interrupted" }
  | { readonly kind: "failed"; readonly failure: NodeFailure };

/** What happened in a run. */
export interface TestRun {
  readonly ending: Ending;
  readonly history: readonly HistoryEvent[];
  /** The history reached its size limit, so the clients stopped before the time limit. */
  readonly isHistoryFull: boolean;
  readonly examples: readonly FailureExample[];
  readonly messages: { readonly clients: MessageCounts; readonly servers: MessageCounts };
  /** The messages between servers in the second half of the test, which leaves out greetings. */
  readonly lateServerMessages: number;
  readonly injected: { readonly [Kind in FaultKind | "lost" | "duplicated"]: number };
  readonly staleAnswers: number;
  readonly lag: Lag;
  readonly trace: {
    readonly nodes: TraceHeader["nodes"];
    events(): Iterable<TraceEvent>;
    /** The time from which events are missing. */
    readonly fullAt: number | undefined;
  };
}

export interface RunOptions extends Omit<ClusterOptions, "marker" | "setup" | "onFailure"> {
  readonly signal?: AbortSignal;
  onPhase?(phase: string): void;
}

/** Starts calls at random times, each at a client that has none pending, until the time limit. */
const generate = async (settings: TestSettings, cluster: Cluster, workload: Workload, recorder: Recorder) => {
  const { scheduler } = cluster;
  const { rate, concurrency, timeLimitMs, seed } = settings;
  const draws = new Draws(seed, "arrivals");
  const pending = new Map<Client, Promise<unknown>>();
  const until = scheduler.now + timeLimitMs;
  const idleFrom = (first: number): Client | undefined => {
    for (let step = 0; step < concurrency; step++) {
      const client = cluster.clients[(first + step) % concurrency]!;
      if (!pending.has(client) && cluster.canCall(client)) return client;
    }
    return undefined;
  };
  let onIdle = (): void => undefined;
  const someIdle = (): Promise<void> =>
    new Promise((resolve) => {
      onIdle = resolve;
      scheduler.after(catchUpMsMax, resolve);
    });
  for (let dueAt = rate > 0 ? scheduler.now : until; !recorder.isFull; dueAt += (2_000 / rate) * draws.fraction()) {
    if (dueAt > scheduler.now) await scheduler.sleep(Math.min(dueAt, until) - scheduler.now);
    const preferred = draws.below(concurrency);
    while (idleFrom(preferred) === undefined && scheduler.now < until) await someIdle();
    if (Math.max(dueAt, scheduler.now) >= until) break;
    const client = idleFrom(preferred)!;
    const done = recorder.perform(client, workload.next()).then(() => {
      pending.delete(client);
      onIdle();
    });
    pending.set(client, done);
    dueAt = Math.max(dueAt, scheduler.now - catchUpMsMax);
  }
  await Promise.all(pending.values());
};

const drive = async (
  settings: TestSettings,
  cluster: Cluster,
  workload: Workload,
  recorder: Recorder,
  { onPhase }: RunOptions,
): Promise<Ending> => {
  const { scheduler } = cluster;
  onPhase?.("starting the nodes");
  await cluster.start();
  // Discard the lag so far. It comes from starting the processes, and has delayed no request.
  scheduler.forgetLag();
  onPhase?.("sending requests");
  scheduler.after(settings.timeLimitMs / 2, () => {
    cluster.network.serversSentAtHalfTime = cluster.network.servers.sent;
  });
  let isHealed = false;
  for (const fault of faultPlan(settings)) {
    scheduler.after(fault.from, () => isHealed || cluster.begin(fault));
    scheduler.after(fault.until, () => isHealed || cluster.end(fault));
  }
  await generate(settings, cluster, workload, recorder);
  if (workload.finish === undefined) return { kind: "complete" };
  onPhase?.("waiting for recovery");
  isHealed = true;
  await cluster.heal();
  await scheduler.sleep(settings.recoveryMs);
  onPhase?.("final reads");
  const clients = cluster.clients.slice(0, settings.concurrency);
  await Promise.all(clients.map((client) => workload.finish!((call) => recorder.perform(client, call), scheduler)));
  return { kind: "complete" };
};

/** Runs the nodes under a workload. No process is left when it returns. */
export const runTest = async (settings: TestSettings, options: RunOptions): Promise<TestRun> => {
  await using supervisor = await Supervisor.start();
  const workload = makeWorkload(settings);
  let endEarly = (_ending: Ending): void => undefined;
  const endedEarly = new Promise<Ending>((resolve) => {
    endEarly = resolve;
  });
  if (options.signal?.aborted === true) endEarly({ kind: "interrupted" });
  options.signal?.addEventListener("abort", () => endEarly({ kind: "interrupted" }));
  const cluster = new Cluster(settings, {
    ...options,
    marker: supervisor.marker,
    setup: workload.setup,
    onFailure: (failure) => endEarly({ kind: "failed", failure }),
  });
  const { scheduler, journal, network } = cluster;
  const recorder = new Recorder(() => scheduler.now, workload.ignoresErrorCodes !== true);
  const driven = drive(settings, cluster, workload, recorder, options);
  const ending = await Promise.race([endedEarly, driven]).finally(() => cluster.stop());
  const nodes = journal.lanes(network.addresses);
  return {
    ending,
    history: recorder.events,
    isHistoryFull: recorder.isFull,
    examples: recorder.examples,
    messages: { clients: network.clients, servers: network.servers },
    lateServerMessages: network.servers.sent - network.serversSentAtHalfTime,
    injected: { ...cluster.injected, ...network.injected },
    staleAnswers: cluster.services.staleAnswers,
    lag: scheduler.lag,
    trace: { nodes, events: () => journal.events(nodes), fullAt: journal.fullAt },
  };
};
