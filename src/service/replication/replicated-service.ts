import { ArgumentError } from "../../model/arguments/argument-error.ts";
import type { KnownOptions } from "../../model/arguments/unknown-options.ts";
import { warnOfUnknownOptions } from "../../model/arguments/unknown-options.ts";
import {
  type Bound,
  type ErasedModule,
  erase,
  type Links,
  network,
  type Sessions,
  stack,
  typed,
} from "../../model/index.ts";
import type { ReplicatedLog } from "../consensus/raft/index.ts";
import type { HostRules } from "./apply/host-options.ts";
import { machineHost } from "./apply/machine-host.ts";
import type { SnapshotChunk } from "./apply/service-snapshot.ts";
import { checkMachine } from "./check-machine.ts";
import type { Service, ServiceClientOptions, ServiceClientRules } from "./client/client-options.ts";
import { serviceClient } from "./client/service-client.ts";
import type { Entry } from "./entry.ts";
import { received } from "./received.ts";
import { type ForwardMessage, noSessions } from "./replica/forwarding.ts";
import type { HashReport } from "./replica/hash-reports.ts";
import type { ReplicaOptions, ReplicaRules, TransactionOptions } from "./replica/replica-options.ts";
import type { ServiceReplica } from "./replica/replica-port.ts";
import { serviceReplica } from "./replica/service-replica.ts";
import type { ServiceMessage } from "./service-messages.ts";
import { clientDoor, type ReplicaDesk } from "./sessions/client-door.ts";
import type { SessionLimits } from "./sessions/client-sessions.ts";
import type { StateMachine } from "./state-machine.ts";
import { runsInTransactions } from "./transactions/decision.ts";
import type { Supervisor } from "./transactions/transaction.ts";

/** The decisions of a replicated service that a test can override to inject a known bug. */
export interface ServiceRules extends HostRules, ReplicaRules, ServiceClientRules {
  /** Wraps the replica's module, to inject a bug that no other rule can express. */
  readonly replica: (correct: ErasedModule) => ErasedModule;
  /** Replaces the module that applies the log to the state machine, to simulate an upgrade. */
  readonly host?: (correct: ErasedModule) => ErasedModule;
}

/**
 * Options of a replicated service. `limits` and `hashEvery` must be the same at all replicas. The others may differ.
 */
export interface ServiceOptions {
  readonly limits?: Partial<SessionLimits>;
  /** Log entries between two hashes of the state. The default is 1,024. */
  readonly hashEvery?: number;
  readonly replica?: Partial<
    Omit<
      ReplicaOptions,
      "rules" | "commandsMax" | "setting" | "policy" | "usesReserve" | "isKeepAlive" | "keepsFiles" | "transactions"
    >
  >;
  readonly client?: Partial<Omit<ServiceClientOptions, "rules" | "servers" | "join">>;
  readonly rules?: Partial<ServiceRules>;
  /** @internal What the host of the replica provides. Transactions need a host that says what the members can do. */
  readonly host?: { readonly isOneRelease: boolean; readonly supervisor?: Supervisor | undefined };
}

/**
 * Sessions expire after a minute: longer than a client's timeout, and short enough to keep the table from filling up.
 */
const defaultLimits: SessionLimits = { expiryMs: 60_000, sessionsMax: 10_000, commandsMax: 1_024 };

export const limitsOf = ({ limits }: ServiceOptions): SessionLimits => ({ ...defaultLimits, ...limits });

/** The module stacks that replicate a state machine. A host or the simulator runs them. */
export interface ReplicatedService<State, Command, Answer, Query, Result> {
  readonly machine: StateMachine<State, Command, Answer, Query, Result>;
  readonly options: ServiceOptions;
  /**
   * A replica whose host passes the clients' messages in and the replies out. With `forwards`, a follower forwards the
   * requests of clients that cannot reach the leader. Without it, a follower only redirects them.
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
  /** A client of the replicas in `servers`. */
  readonly client: (
    servers: ServiceClientOptions["servers"],
    links: Bound<Sessions<ServiceMessage<Answer, Query, Result>>>,
  ) => Bound<Service<Command, Answer, Query, Result>>;
}

const transactionOptionsOf = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  { host }: ServiceOptions,
): TransactionOptions | undefined => {
  const { name, version, migrate } = machine;
  if (runsInTransactions(machine))
    return host && { name, version, migrates: migrate !== undefined, isOneRelease: host.isOneRelease };
  if (migrate === undefined) return undefined;
  throw new ArgumentError(
    "migrate",
    "absent with slicing, parts, polling, access or files, where slicing.restore converts old states",
    "a function",
    "replicatedService",
  );
};

/** Builds the stacks that replicate a state machine, with client sessions that apply each command at most once. */
export const replicatedService = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  options: ServiceOptions = {},
): ReplicatedService<State, Command, Answer, Query, Result> => {
  checkMachine("replicatedService", machine);
  warnOfUnknownOptions("replicate", options, serviceOptions);
  const { hashEvery = 1_024, rules = {} } = options;
  const limits = limitsOf(options);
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
    isKeepAlive: (command) => machine.isKeepAlive?.(command as Command) === true,
    usesReserve: (command) => (machine.usesReserve ?? machine.isKeepAlive)?.call(machine, command as Command) === true,
    policy: machine.policy?.propose({
      hasFiles: machine.onVolume !== undefined,
      memoryBytes: options.replica?.memoryBytes,
    }),
    keepsFiles: machine.onVolume !== undefined,
    transactions: transactionOptionsOf(machine, options),
    rules,
  });
  const host = machineHost(machine, { limits, hashEvery, supervisor: options.host?.supervisor, rules });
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
          ...(machine.parts === undefined ? {} : { join: (parts) => machine.parts!.join(parts.map(received)) }),
          servers,
          rules,
        }),
        { servers: links },
      ),
  };
};

/** The known options of `replicate`, to warn of misspelled ones. */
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
    memoryBytes: true,
    forwarding: { requestsMax: true, bytesMax: true },
  },
  client: { timeoutMs: true, retryMs: true, resendMs: true, spreadsQueries: true, togetherMax: true },
  rules: true,
  host: true,
};
