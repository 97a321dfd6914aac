import { type AnyProperty, at, properties } from "../check/index.ts";
import { type RaftRules, type ReplicatedLog, raft } from "../consensus/raft/index.ts";
import type { KnownOptions } from "../model/arguments/unknown-options.ts";
import { warnOfUnknownOptions } from "../model/arguments/unknown-options.ts";
import { among, type Bound, type NodeId, network, type Sessions, type SystemModel, stack } from "../model/index.ts";
import { type AnyScenario, integer, type Setup, scenario } from "../simulate/index.ts";
import { sessionLink } from "../textbook/links/index.ts";
import type { SnapshotChunk } from "./apply/service-snapshot.ts";
import { checkMachine } from "./check-machine.ts";
import type { Entry } from "./entry.ts";
import type { ForwardMessage } from "./replica/forwarding.ts";
import {
  type ReplicatedService,
  replicatedService,
  type ServiceOptions,
  type ServiceRules,
} from "./replicated-service.ts";
import type { ServiceMessage } from "./service-messages.ts";
import type { StateMachine } from "./state-machine.ts";
import { checkedMachine } from "./verification/checked-machine.ts";
import { linearizableService, type MachineSpecification } from "./verification/linearizable-service.ts";
import {
  appliedAtMostOnce,
  callsAreAnswered,
  noAlarm,
  outcomesAreTrue,
  sameStateAtIndex,
} from "./verification/properties.ts";
import { sameReplicatedState } from "./verification/same-replicated-state.ts";
import { type CallMaker, clientsOf } from "./verification/service-workload.ts";

/** The rules of a service on Raft, each of which can be broken by itself. */
export interface ReplicationRules extends ServiceRules, RaftRules {
  /** Changes the machine that the replicas run. Histories are still checked against the correct one. */
  readonly machine?: <State, Command, Answer, Query, Result>(
    machine: StateMachine<State, Command, Answer, Query, Result>,
  ) => StateMachine<State, Command, Answer, Query, Result>;
}

/** What a scenario of a service is made of. */
export interface ServiceScenario<Command, Query, Answer = unknown, Result = unknown> {
  /** `family/name`. */
  readonly id: string;
  readonly title: string;
  readonly about?: string;
  readonly rows?: readonly number[];
  /** What clients ask, each one call after the other. */
  readonly calls: CallMaker<Command, Query>;
  /** How many of each when the user does not say. 3, 2 and 3 when absent. */
  readonly replicas?: number;
  readonly clients?: number;
  readonly callsEach?: number;
  /** Properties of the machine's own, beside those of every service. */
  readonly properties?: readonly AnyProperty[];
  /** What histories are checked against; the machine itself when absent, which hides bugs in what its commands do. */
  readonly specification?: MachineSpecification<Command, Answer, Query, Result>;
  /** Weakest model in which it must hold; replicas that crash and recover, links that lose, time that settles, if absent. */
  readonly model?: SystemModel;
  /** Milliseconds after which clients give a call up. When absent they wait, and every call must be answered. */
  readonly timeoutMs?: number;
  /**
   * Clients make calls before they hear the end of those before. Linearizability is not checked then: a history tells it
   * of clients that do one thing at a time. A number says how many calls a client makes at most before it waits for the end
   * of one.
   */
  readonly pipelined?: boolean | number;
  /**
   * The replicas that a client reaches; clients count from 1, replicas are 0, 1, …. When absent each reaches all of them.
   * Otherwise followers forward requests to the leader.
   */
  readonly reaches?: (client: number, replicas: number) => readonly NodeId[];
  /** The longest pause of a client between two calls, in milliseconds. 60 when absent. */
  readonly pauseMs?: number;
  /** Milliseconds of faults. 400 when absent. */
  readonly windowMs?: number;
  /** Milliseconds after the faults in which every call must end. 10,000 when absent. */
  readonly patienceMs?: number;
  /** Values of the dials' parameters: loss, delays. */
  readonly dials?: Setup["dials"];
  /** Entries that may be uncommitted before the log refuses more. As in Raft when absent. */
  readonly uncommittedMax?: number;
}

/** A machine that is ready to be replicated, in a host or in the simulator. */
export interface Replicated<State, Command, Answer, Query, Result>
  extends ReplicatedService<State, Command, Answer, Query, Result> {
  /** A scenario of the lab with this machine: crashes, partitions, lost messages and changes of leader on every seed. */
  readonly scenario: (about: ServiceScenario<Command, Query, Answer, Result>) => AnyScenario;
}

/** Session links, paced for a simulation. */
export const sessions = <M>(name: string, resendMs: number): Bound<Sessions<M>> =>
  stack(sessionLink<M>({ resendMs, attemptsMax: 2 }), { fairLoss: network(name) });

/** Raft among the replicas, paced for a simulation. */
export const raftLog = (
  rules: Partial<RaftRules>,
  snapshotEvery: number,
  uncommittedMax: number | undefined,
): Bound<ReplicatedLog<Entry, SnapshotChunk>> =>
  stack(
    raft<Entry, SnapshotChunk>({
      rules,
      entriesKept: Math.ceil(snapshotEvery / 2),
      commitPatienceMs: 5,
      appliedBeforeStoreBytesMax: 1,
      ...(uncommittedMax === undefined ? {} : { tailEntriesMax: uncommittedMax }),
    }),
    {
      sessions: sessions("raft", 50),
    },
  );

/** Properties of every service. */
const guarantees = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  mayFail: boolean,
): readonly AnyProperty[] =>
  properties(
    appliedAtMostOnce(),
    outcomesAreTrue(),
    callsAreAnswered("OUT2", mayFail),
    at("replica.machine", sameStateAtIndex()),
    noAlarm(),
    sameReplicatedState(machine),
  );

/** What replicas and clients are when a scenario says nothing else: small bounds, so that all of them are met. */
const simulated = (timeoutMs: number): ServiceOptions => ({
  limits: { expiryMs: 2_000, sessionsMax: 100, commandsMax: 16 },
  hashEvery: 4,
  replica: { tells: true, snapshotEvery: 4 },
  client: { timeoutMs, retryMs: { from: 60, to: 90 } },
});

const merged = (options: ServiceOptions, own: ServiceOptions, rules: Partial<ServiceRules>): ServiceOptions => ({
  limits: { ...options.limits, ...own.limits },
  hashEvery: own.hashEvery ?? options.hashEvery ?? 4,
  replica: { ...options.replica, ...own.replica },
  client: { ...options.client, ...own.client },
  rules: { ...own.rules, ...rules },
});

/** How many calls clients make before they wait. */
const aheadOf = (pipelined: boolean | number): number =>
  typeof pipelined === "number" ? pipelined : pipelined ? Number.POSITIVE_INFINITY : 0;

const setupOf = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  options: ServiceOptions,
  {
    calls: make,
    timeoutMs,
    properties: own = [],
    pauseMs = 60,
    pipelined = false,
    reaches,
    windowMs = 400,
    patienceMs = 10_000,
    dials = {},
    specification,
    uncommittedMax,
  }: ServiceScenario<Command, Query, Answer, Result>,
  {
    replicas,
    clients,
    calls,
    f,
    rules,
  }: { replicas: number; clients: number; calls: number; f: number; rules: Partial<ReplicationRules> },
): Setup => {
  const servers = Array.from({ length: replicas }, (_, node) => node);
  const settings = merged(simulated(timeoutMs ?? 600_000), options, rules);
  const service = replicatedService(checkedMachine(rules.machine?.(machine) ?? machine), settings);
  const log = raftLog(rules, settings.replica?.snapshotEvery ?? 8, uncommittedMax);
  const customers = Array.from({ length: clients }, (_, at) => replicas + at);
  const door = sessions<ServiceMessage<Answer, Query, Result>>("service", 80);
  const reachedBy = (node: NodeId): readonly NodeId[] => reaches?.(node - replicas + 1, replicas) ?? servers;
  const forwards =
    reaches === undefined ? undefined : among(servers, sessions<ForwardMessage<Answer, Result>>("forward", 50));
  return {
    processes: [
      ...servers.map((node) => ({
        name: `replica ${node + 1}`,
        stack: service.server(
          among(servers, log),
          among([node, ...customers.filter((client) => reachedBy(client).includes(node))], door),
          forwards,
        ),
      })),
      ...customers.map((node, at) => ({
        name: `client ${at + 1}`,
        stack: service.client(servers, among([...reachedBy(node), node], door)),
      })),
    ],
    workload: clientsOf(
      { replicas, clients, calls, pauseMs, aheadMax: aheadOf(pipelined) },
      make as CallMaker<unknown, unknown>,
    ),
    properties: [
      ...(pipelined !== false ? [] : [linearizableService(machine, "LIN", specification)]),
      ...guarantees(machine, timeoutMs !== undefined),
      ...own,
    ],
    f,
    faults: { candidates: servers, crashes: 3, fullDisks: 1, partitions: 3 },
    windowMs,
    patienceMs,
    adversaryIn: "consensus/flp",
    dials: { gstMs: windowMs, boundFactorMax: 5, ...dials },
  };
};

/** The weakest model in which a service on Raft works. */
export const weakest: SystemModel = { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" };

/**
 * Makes a state machine ready to be replicated: stacks for a host that puts it on sockets and disks, and scenarios that
 * run the same machine in the simulator. Pure: nothing runs until a host or a simulation runs it.
 */
export const replicate = <State, Command, Answer, Query = never, Result = never>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  options: ServiceOptions = {},
): Replicated<State, Command, Answer, Query, Result> => {
  checkMachine("replicate", machine);
  return {
    ...replicatedService(machine, options),
    scenario: (about) => {
      warnOfUnknownOptions("scenario", about, scenarioOptions);
      return scenario({
        id: about.id,
        rows: about.rows ?? [52],
        title: about.title,
        ...(about.about === undefined ? {} : { about: about.about }),
        model: about.model ?? weakest,
        parameters: {
          replicas: integer("replicas", about.replicas ?? 3, 1, 9),
          clients: integer("clients", about.clients ?? 2, 1, 20),
          calls: integer("calls of each client", about.callsEach ?? 3, 1, 1_000),
          f: integer("replicas that may stay down", Math.floor(((about.replicas ?? 3) - 1) / 2), 0, 4),
        },
        setup: ({ replicas, clients, calls, f }, _model, rules: Partial<ReplicationRules>) =>
          setupOf(machine, options, about, { replicas, clients, calls, f, rules }),
      });
    },
  };
};

/** The options of the scenario of a service. */
const scenarioOptions: KnownOptions<ServiceScenario<unknown, unknown>> = {
  id: true,
  title: true,
  about: true,
  rows: true,
  calls: true,
  replicas: true,
  clients: true,
  callsEach: true,
  properties: true,
  specification: true,
  timeoutMs: true,
  pipelined: true,
  reaches: true,
  pauseMs: true,
  windowMs: true,
  patienceMs: true,
  dials: true,
  uncommittedMax: true,
  model: { network: true, nodes: true, timing: true },
};
