import type { KnownOptions } from "../../../model/arguments/unknown-options.ts";
import { warnOfUnknownOptions } from "../../../model/arguments/unknown-options.ts";
import {
  among,
  type Bound,
  type NodeId,
  network,
  type Sessions,
  type SystemModel,
  stack,
} from "../../../model/index.ts";
import { type RaftOptions, type RaftRules, type ReplicatedLog, raft } from "../../../service/consensus/raft/index.ts";
import type { SnapshotChunk } from "../../../service/replication/apply/service-snapshot.ts";
import { checkMachine } from "../../../service/replication/check-machine.ts";
import type { ServiceClientOptions } from "../../../service/replication/client/client-options.ts";
import { withCopiedInit } from "../../../service/replication/copied-init.ts";
import type { Entry } from "../../../service/replication/entry.ts";
import { logOptions } from "../../../service/replication/log-options.ts";
import { scatteredIdOffset } from "../../../service/replication/replica/epochs.ts";
import type { ForwardMessage } from "../../../service/replication/replica/forwarding.ts";
import {
  limitsOf,
  type ReplicatedService,
  replicatedService,
  type ServiceOptions,
  type ServiceRules,
} from "../../../service/replication/replicated-service.ts";
import type { ServiceMessage } from "../../../service/replication/service-messages.ts";
import type { SessionLimits } from "../../../service/replication/sessions/client-sessions.ts";
import type { StateMachine } from "../../../service/replication/state-machine.ts";
import { runsInTransactions } from "../../../service/replication/transactions/decision.ts";
import { type AnyProperty, at, properties } from "../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  type Draw,
  integer,
  type Labels,
  type Setup,
  scenario,
} from "../../../tools/simulator/index.ts";
import { readyMade } from "../../../tools/simulator/scenario/ready-made.ts";
import { sessionLink } from "../../textbook/links/index.ts";
import { slowdownOf, slowed } from "../../textbook/slow-network.setup.ts";
import { checkedMachine } from "./checked-machine.ts";
import { serviceLabels } from "./labels.ts";
import { linearizableService } from "./linearizable-service.ts";
import type { UnknownMachine } from "./log-steps.ts";
import type { MachineSpecification } from "./machine-specification.ts";
import { appliedAtMostOnce, callsAreAnswered, noAlarm, outcomesAreTrue, sameStateAtIndex } from "./properties.ts";
import { sameReplicatedState } from "./same-replicated-state.ts";
import { serviceViews } from "./service.views.ts";
import { drawVariant, usual, type Variant } from "./service-variant.ts";
import { type CallMaker, clientsOf } from "./service-workload.ts";
import { withSimulatedSurroundings } from "./simulated-surroundings.ts";

/** The decisions of a service and of Raft that a test can override to inject a known bug. */
export interface ReplicationRules extends ServiceRules, RaftRules {
  /** Changes the state machine that the replicas run. Histories are still checked against the original. */
  readonly machine?: <State, Command, Answer, Query, Result>(
    machine: StateMachine<State, Command, Answer, Query, Result>,
  ) => StateMachine<State, Command, Answer, Query, Result>;
  /** @internal Learns the limits that a real replica would have. */
  readonly limits?: (limits: SessionLimits) => void;
  /** @internal Set if some member can't run transactions, so that replicas execute the commands. */
  readonly lacksTransactions?: boolean;
}

/** Describes a simulation scenario for a replicated service. */
export interface ServiceScenario<Command, Query, Answer = unknown, Result = unknown> {
  /** `family/name`. */
  readonly id: string;
  readonly title: string;
  readonly about?: string;
  /** Short labels for your commands, queries and answers in diagrams. */
  readonly labels?: Labels;
  /** Generates the clients' calls. */
  readonly calls: CallMaker<Command, Query>;
  /** Default numbers of replicas (3), clients (2) and calls of each client (3). */
  readonly replicas?: number;
  readonly clients?: number;
  /**
   * The number of calls of each client. With 0, each run draws that number, and also draws some of the options that
   * were not passed to `replicate`.
   */
  readonly callsEach?: number;
  /** Custom properties, checked in addition to those of every service. */
  readonly properties?: readonly AnyProperty[];
  /**
   * The specification that histories are checked against. The default is the state machine itself, which hides bugs in
   * its commands.
   */
  readonly specification?: MachineSpecification<Command, Answer, Query, Result>;
  /**
   * The weakest system model in which the properties must hold. The default is fair-loss, crash-recovery and eventually
   * synchronous.
   */
  readonly model?: SystemModel;
  /**
   * The clients' timeout for a call. By default they keep retrying, and every call must be answered.
   * With `callsEach` 0, some runs shorten it.
   */
  readonly timeoutMs?: number;
  /**
   * Whether clients start calls before the earlier ones have ended. Linearizability is then not checked, because the
   * checker needs sequential clients. With a number n, each client has at most n + 1 calls pending.
   */
  readonly pipelined?: boolean | number;
  /**
   * The replicas that a client can reach. Clients count from 1 and replicas from 0. By default every client reaches all
   * replicas. If a client can't reach the leader, a follower forwards its requests.
   */
  readonly reaches?: (client: number, replicas: number) => readonly NodeId[];
  /** The longest pause between two calls of a client. The default is 60 ms. */
  readonly pauseMs?: number;
  /** The length of the fault window. The default is 400 ms, and 800 ms if each run draws the number of calls. */
  readonly windowMs?: number;
  /** The liveness timeout: every call must end within this time after the fault window. The default is 10,000 ms. */
  readonly patienceMs?: number;
  /** Settings of the simulated network, such as loss and delays. */
  readonly dials?: Setup["dials"];
  /** Maximum uncommitted entries before the log refuses proposals. The default is that of Raft. */
  readonly uncommittedMax?: number;
}

/** A replicated service that can run on real hosts and in the simulator. */
export interface Replicated<State, Command, Answer, Query, Result>
  extends ReplicatedService<State, Command, Answer, Query, Result> {
  /** Makes a scenario that runs this service under crashes, partitions, lost messages and changes of leader. */
  readonly scenario: (about: ServiceScenario<Command, Query, Answer, Result>) => AnyScenario;
}

/**
 * Session links with timeouts for a simulation. With many attempts a session outlasts a partition, like a TCP
 * connection, and then delivers old requests.
 */
export const sessions = <M>(name: string, resendMs: number, attemptsMax = 2): Bound<Sessions<M>> =>
  stack(sessionLink<M>({ resendMs, attemptsMax }), { fairLoss: network(name) });

/** The options of a real replica's Raft, with shorter times. `slowdown` multiplies them. */
export const simulatedLogOptions = (slowdown: number): RaftOptions<unknown> =>
  slowed({ ...logOptions(150), heartbeatMs: 50, startStepMs: 15 }, slowdown);

/** Raft as a real replica runs it, with the times and limits of a simulation. */
export const raftLog = (options: RaftOptions<Entry>, slowdown: number): Bound<ReplicatedLog<Entry, SnapshotChunk>> =>
  stack(raft<Entry, SnapshotChunk>({ ...simulatedLogOptions(slowdown), appliedBeforeStoreBytesMax: 1, ...options }), {
    sessions: sessions("raft", 50 * slowdown),
  });

/** Simulated disks report their space, as real disks do, even if none stays full. */
export const reportingSpace: Setup["faults"] = { lastingFullDisks: 0 };

/** A real client's pauses, shortened for a simulation. */
export const clientTimes = (slowdown: number): Pick<ServiceClientOptions, "retryMs" | "resendMs"> => ({
  retryMs: { from: 60 * slowdown, to: 90 * slowdown },
  resendMs: 500 * slowdown,
});

/**
 * The shortest time that an idle session lasts. If the session table can fill up, a session may be evicted after a
 * twelfth of `expiryMs`.
 */
const sessionLifeMsMin = ({ expiryMs, sessionsMax }: SessionLimits, clients: number): number =>
  clients < sessionsMax ? expiryMs : expiryMs / 12;

/** Properties of every service. */
const guarantees = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  mayFail: boolean,
  sessionLifeMs: number,
): readonly AnyProperty[] =>
  properties(
    appliedAtMostOnce(),
    outcomesAreTrue(),
    callsAreAnswered("OUT2", mayFail, sessionLifeMs),
    at("replica.machine", sameStateAtIndex()),
    noAlarm(),
    sameReplicatedState(machine),
  );

/** The memory that the state of a simulated replica may take. A real replica derives it from the limits of its process. */
const memoryBytes = 1_024 * 1_024 * 1_024;

/** Default options in scenarios. They are small, so that short runs reach snapshots, hashes and expiry. */
const simulated = (
  timeoutMs: number | undefined,
  { snapshotEvery, spreadsQueries, timeoutShare }: Variant,
  slowdown: number,
): ServiceOptions => ({
  limits: { expiryMs: 2_000 * slowdown, sessionsMax: 100, commandsMax: 16 },
  hashEvery: 4,
  replica: { tells: true, snapshotEvery, memoryBytes },
  client: {
    timeoutMs: timeoutMs === undefined ? 600_000 : Math.ceil(timeoutMs * timeoutShare),
    ...clientTimes(slowdown),
    spreadsQueries,
  },
});

const merged = (options: ServiceOptions, own: ServiceOptions, rules: Partial<ReplicationRules>): ServiceOptions => ({
  ...(rules.lacksTransactions !== true && { host: { isOneRelease: true } }),
  limits: { ...options.limits, ...own.limits },
  hashEvery: own.hashEvery ?? options.hashEvery ?? 4,
  replica: { ...options.replica, ...own.replica },
  client: { ...options.client, ...own.client },
  rules: { idOffsetOfTerm: scatteredIdOffset, ...own.rules, ...rules },
});

/** How many earlier calls may still be pending when a client starts a new one. */
const aheadOf = (pipelined: boolean | number): number =>
  typeof pipelined === "number" ? pipelined : pipelined ? Number.POSITIVE_INFINITY : 0;

/** The values of a scenario's parameters, with the rules and the slowdown of the network. */
interface Values {
  readonly replicas: number;
  readonly clients: number;
  readonly calls: number;
  readonly f: number;
  readonly rules: Partial<ReplicationRules>;
  readonly slowdown: number;
}

const processesOf = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  settings: ServiceOptions,
  { reaches, uncommittedMax }: ServiceScenario<Command, Query, Answer, Result>,
  { replicas, clients, rules, slowdown }: Values,
  attemptsMax: number,
): Setup["processes"] => {
  const servers = Array.from({ length: replicas }, (_, node) => node);
  const service = replicatedService(checkedMachine(rules.machine?.(machine) ?? machine), settings);
  const entriesKept = Math.ceil((settings.replica?.snapshotEvery ?? 8) / 2);
  const log = raftLog(
    { rules, entriesKept, ...(uncommittedMax !== undefined && { tailEntriesMax: uncommittedMax }) },
    slowdown,
  );
  const customers = Array.from({ length: clients }, (_, at) => replicas + at);
  const door = sessions<ServiceMessage<Answer, Query, Result>>("service", 80 * slowdown, attemptsMax);
  const reachedBy = (node: NodeId): readonly NodeId[] => reaches?.(node - replicas + 1, replicas) ?? servers;
  const forwards = among(servers, sessions<ForwardMessage<Answer, Result>>("forward", 50 * slowdown, attemptsMax));
  return [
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
  ];
};

/** The members of a state machine that no run reaches. */
const membersNotTried = (machine: UnknownMachine): readonly string[] => [
  ...(machine.afterRestore ? ["afterRestore, because no run restores a backup"] : []),
  ...(machine.access ? ["access with a principal, because simulated clients have none"] : []),
  ...(machine.enable ? ["enable, because no run brings a feature into use"] : []),
  ...(machine.migrate ? ["migrate, which only --upgrade-from runs"] : []),
  ...(machine.size ? ["size, because no run asks for a status"] : []),
  ...(machine.polling?.following ? ["polling.following, because no client follows a query"] : []),
];

const setupOf = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  options: ServiceOptions,
  about: ServiceScenario<Command, Query, Answer, Result>,
  values: Values,
): Setup => {
  const { timeoutMs, pauseMs = 60, pipelined = false, patienceMs = 10_000 } = about;
  const { windowMs = values.calls === 0 ? 800 : 400 } = about;
  const { replicas, clients, f, rules, slowdown } = values;
  rules.limits?.(limitsOf(options));
  const candidates = Array.from({ length: replicas }, (_, node) => node);
  const notTried = membersNotTried(machine as UnknownMachine).join("; ");
  const settingsOf = (variant: Variant) => merged(simulated(timeoutMs, variant, slowdown), options, rules);
  const partsOf = (variant: Variant) => ({
    processes: readyMade(processesOf(machine, settingsOf(variant), about, values, variant.attemptsMax)),
    workload: clientsOf(
      { replicas, clients, calls: variant.calls, pauseMs, aheadMax: aheadOf(pipelined) },
      about.calls as CallMaker<unknown, unknown>,
    ),
    dials: {
      gstMs: windowMs,
      boundFactorMax: 5,
      syncMsMax: variant.syncMsMax,
      chaosDelayMsMax: variant.chaosDelayMsMax,
      ...about.dials,
    },
    faults: {
      ...reportingSpace,
      candidates,
      crashes: variant.crashes,
      // Many long crashes would leave no majority to make progress between them.
      ...(variant.crashes > usual.crashes && { downMsMax: 40 }),
      fullDisks: variant.diskFaults,
      slowDisks: variant.diskFaults,
      ...(machine.onVolume && { badReads: variant.diskFaults }),
      partitions: 3,
    },
  });
  return {
    ...partsOf({ ...usual, calls: values.calls || usual.calls }),
    ...(values.calls === 0 && { swarm: (draw: Draw) => partsOf(drawVariant(draw)) }),
    properties: [
      ...(pipelined !== false ? [] : [linearizableService(machine, "LIN", about.specification)]),
      ...guarantees(
        machine,
        timeoutMs !== undefined,
        sessionLifeMsMin(settingsOf(usual).limits as SessionLimits, clients),
      ),
      ...(about.properties ?? []),
    ],
    f,
    windowMs,
    patienceMs,
    adversaryIn: "consensus/flp",
    ...(notTried !== "" && { notTried }),
  };
};

const inSimulation = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
): StateMachine<State, Command, Answer, Query, Result> =>
  withCopiedInit(runsInTransactions(machine) ? withSimulatedSurroundings(machine) : machine);

/** The weakest model in which a service on Raft works. */
export const weakest: SystemModel = { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" };

/**
 * Turns a state machine into a replicated service. The result has the stacks that a host runs on sockets and disks, and
 * makes scenarios that run the same code in the simulator. Calling it starts nothing.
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
      const labels = { ...serviceLabels, ...about.labels };
      return scenario({
        id: about.id,
        title: about.title,
        ...(about.about === undefined ? {} : { about: about.about }),
        labels,
        views: serviceViews(labels),
        model: about.model ?? weakest,
        parameters: {
          replicas: integer("replicas", about.replicas ?? 3, 1, 9),
          clients: integer("clients", about.clients ?? 2, 1, 20),
          calls: integer("calls of each client; 0: each run draws them", about.callsEach ?? usual.calls, 0, 1_000),
          f: integer("replicas that may stay down", Math.floor(((about.replicas ?? 3) - 1) / 2), 0, 4),
        },
        setup: ({ replicas, clients, calls, f }, _model, rules: Partial<ReplicationRules>, settings) =>
          setupOf(inSimulation(machine), options, about, {
            replicas,
            clients,
            calls,
            f,
            rules,
            slowdown: slowdownOf(settings),
          }),
      });
    },
  };
};

/** The known options of `scenario`, to warn of misspelled ones. */
const scenarioOptions: KnownOptions<ServiceScenario<unknown, unknown>> = {
  id: true,
  title: true,
  about: true,
  labels: true,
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
