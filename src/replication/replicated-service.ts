import type { ReplicatedLog } from "../consensus/raft/index.ts";
import type { KnownOptions } from "../model/arguments/unknown-options.ts";
import { warnOfUnknownOptions } from "../model/arguments/unknown-options.ts";
import {
  type Bound,
  type ErasedModule,
  erase,
  type Links,
  network,
  type Sessions,
  stack,
  typed,
} from "../model/index.ts";
import type { HostRules } from "./apply/host-options.ts";
import { machineHost } from "./apply/machine-host.ts";
import type { SnapshotChunk } from "./apply/service-snapshot.ts";
import { checkMachine } from "./check-machine.ts";
import type { Service, ServiceClientOptions, ServiceClientRules } from "./client/client-options.ts";
import { serviceClient } from "./client/service-client.ts";
import type { Entry } from "./entry.ts";
import { type ForwardMessage, noSessions } from "./replica/forwarding.ts";
import type { HashReport } from "./replica/hash-reports.ts";
import type { ReplicaOptions, ReplicaRules } from "./replica/replica-options.ts";
import type { ServiceReplica } from "./replica/replica-port.ts";
import { serviceReplica } from "./replica/service-replica.ts";
import type { ServiceMessage } from "./service-messages.ts";
import { clientDoor, type ReplicaDesk } from "./sessions/client-door.ts";
import type { SessionLimits } from "./sessions/client-sessions.ts";
import type { StateMachine } from "./state-machine.ts";

/** Every rule of a replicated service that can be broken by itself. */
export interface ServiceRules extends HostRules, ReplicaRules, ServiceClientRules {
  /** What a replica does between its clients and its log: all that the correct module does. */
  readonly replica: (correct: ErasedModule) => ErasedModule;
  /** Replaces the module that applies the log to the state machine, to simulate an upgrade. */
  readonly host?: (correct: ErasedModule) => ErasedModule;
}

/** What may be set of a service. Replicas must agree on `limits` and `hashEvery`; the rest is each one's own. */
export interface ServiceOptions {
  readonly limits?: Partial<SessionLimits>;
  /** Entries from one hash of the state to the next; 1,024 when absent. */
  readonly hashEvery?: number;
  readonly replica?: Partial<Omit<ReplicaOptions, "rules" | "commandsMax" | "setting">>;
  readonly client?: Partial<Omit<ServiceClientOptions, "rules" | "servers" | "join">>;
  readonly rules?: Partial<ServiceRules>;
}

/** An hour would be too long for a table of a fixed size, a minute outlasts what a client waits for. */
const defaultLimits: SessionLimits = { expiryMs: 60_000, sessionsMax: 10_000, commandsMax: 1_024 };

/** A state machine that is ready to be replicated: stacks for hosts to run. Pure. */
export interface ReplicatedService<State, Command, Answer, Query, Result> {
  readonly machine: StateMachine<State, Command, Answer, Query, Result>;
  readonly options: ServiceOptions;
  /**
   * A replica without a way to its clients: its host hands their messages in, and takes the replies out. Over `forwards` a
   * follower serves clients that cannot reach the leader; without these sessions it only names the leader.
   */
  readonly replica: (
    log: Bound<ReplicatedLog<Entry, SnapshotChunk>>,
    peers?: Bound<Links<HashReport>>,
    forwards?: Bound<Sessions<ForwardMessage<Answer, Result>>>,
  ) => Bound<ServiceReplica<Command, Answer, Query, Result>>;
  /** A replica whose clients are processes that reach it over session links. */
  readonly server: (
    log: Bound<ReplicatedLog<Entry, SnapshotChunk>>,
    clients: Bound<Sessions<ServiceMessage<Answer, Query, Result>>>,
    forwards?: Bound<Sessions<ForwardMessage<Answer, Result>>>,
  ) => Bound<ReplicaDesk<Command, Answer>>;
  /** A client of the replicas that `servers` names. */
  readonly client: (
    servers: ServiceClientOptions["servers"],
    links: Bound<Sessions<ServiceMessage<Answer, Query, Result>>>,
  ) => Bound<Service<Command, Answer, Query, Result>>;
}

/** Makes a state machine ready to be replicated, with exactly-once sessions for its clients. */
export const replicatedService = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  options: ServiceOptions = {},
): ReplicatedService<State, Command, Answer, Query, Result> => {
  checkMachine("replicatedService", machine);
  warnOfUnknownOptions("replicate", options, serviceOptions);
  const { hashEvery = 1_024, rules = {} } = options;
  const limits: SessionLimits = { ...defaultLimits, ...options.limits };
  const passMs = options.replica?.passMs ?? Math.ceil(limits.expiryMs / 4);
  const { replica: change = (correct: ErasedModule) => correct } = rules;
  const module = serviceReplica<Command, Answer, Query, Result>({
    waitingMax: 10_000,
    queriesMax: 100_000,
    countMs: Math.min(100, passMs),
    snapshotEvery: 40_000,
    tells: false,
    ...options.replica,
    passMs,
    commandsMax: limits.commandsMax,
    setting: machine.setting,
    rules,
  });
  const host = machineHost(machine, { limits, hashEvery, rules });
  const replica: ReplicatedService<State, Command, Answer, Query, Result>["replica"] = (
    log,
    peers = network("service/hashes"),
    forwards = noSessions(),
  ) =>
    stack(typed(change(erase(module))) as typeof module, {
      log,
      peers,
      forwards,
      machine: stack(typed(rules.host?.(erase(host)) ?? erase(host)) as typeof host, {}),
    });
  return {
    machine,
    options,
    replica,
    server: (log, clients, forwards) =>
      stack(clientDoor<Command, Answer, Query, Result>(), { clients, replica: replica(log, undefined, forwards) }),
    client: (servers, links) =>
      stack(
        serviceClient<Command, Answer, Query, Result>({
          timeoutMs: 10_000,
          retryMs: { from: 200, to: 300 },
          ...options.client,
          ...(machine.parts === undefined ? {} : { join: (parts) => machine.parts!.join(parts) }),
          servers,
          rules,
        }),
        { servers: links },
      ),
  };
};

/** The options of `replicate`. */
const serviceOptions: KnownOptions<ServiceOptions> = {
  limits: { expiryMs: true, sessionsMax: true, commandsMax: true },
  hashEvery: true,
  replica: {
    waitingMax: true,
    queriesMax: true,
    countMs: true,
    passMs: true,
    holdMs: true,
    snapshotEvery: true,
    tells: true,
    epochs: true,
    forwarding: { requestsMax: true, bytesMax: true },
  },
  client: { timeoutMs: true, retryMs: true, spreadsQueries: true, togetherMax: true },
  rules: true,
};
