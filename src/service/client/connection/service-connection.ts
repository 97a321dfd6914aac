import { type KnownOptions, warnOfUnknownOptions } from "../../../model/arguments/unknown-options.ts";
import { type Bound, type NodeId, stack } from "../../../model/index.ts";
import { onAbort } from "../../host/abort-actions.ts";
import type { Address } from "../../host/index.ts";
import {
  type CommandOutcome,
  type Consistency,
  type MemberAddress,
  type QueryOutcome,
  type Service,
  type ServiceMessage,
  serviceClient,
} from "../../replication/index.ts";
import type { ReplicaReport } from "../../wire/client-protocol.ts";
import { type ClusterFile, readClusterFile } from "../../wire/cluster-file.ts";
import { ConfigurationError } from "../../wire/configuration-error.ts";
import { memberMax } from "../../wire/configuration-fields.ts";
import {
  attempt,
  checkAddress,
  checkConsistency,
  checkMember,
  checkMembers,
  checkOptions,
  drainMsOf,
  plainCopy,
  signalOf,
} from "../argument-checks.ts";
import type { CallOptions, CloseOptions, ConnectMachineOptions } from "../client-options.ts";
import { checkConnectOptions } from "../connect-options.ts";
import type { PbftClientParts } from "../pbft/client-stack.ts";
import { ClientClosedError, CommandError, QueryError } from "../service-errors.ts";
import { CallTable } from "./call-table.ts";
import { checkedCalls, type Follower } from "./checked-calls.ts";
import { ClientHost, sessionsOfClient } from "./client-host.ts";
import { ConnectedCluster } from "./connected-cluster.ts";
import { followedResults, type Subscribe } from "./followed-results.ts";
import { withLogin } from "./login-connector.ts";
import { type Connector, connectorIn } from "./replica-link.ts";
import { ResultStreams } from "./result-streams.ts";
import { socketConnector } from "./socket-connector.ts";

export { leaderIn } from "./leader-request.ts";

/** Wraps a user's callback, so that an exception in it does not crash the client. */
const guarded =
  <A extends readonly unknown[]>(call: (...args: A) => void) =>
  (...args: A): void => {
    try {
      call(...args);
    } catch (error) {
      process.nextTick(() => {
        throw error;
      });
    }
  };

/**
 * The parts of a result, not yet joined. The connection joins them, and not the client's module, so that an error in
 * `join` fails only this query.
 */
class Parts {
  readonly parts: readonly unknown[];

  constructor(parts: readonly unknown[]) {
    this.parts = parts;
  }
}

/** A change of membership, by ids. Members that are not named keep their role. */
export interface MembersChange {
  readonly voters?: readonly NodeId[];
  readonly learners?: readonly NodeId[];
  readonly removed?: readonly NodeId[];
}

const changeOptions: KnownOptions<MembersChange> = { voters: true, learners: true, removed: true };
const addressOptions: KnownOptions<MemberAddress> = { peer: true, client: true };

interface Pending<T> {
  readonly resolve: (value: T) => void;
  readonly reject: (error: Error) => void;
}

const noProgress = (): void => undefined;

/** Interval between checks for pending calls while the client closes. */
const drainStepMs = 5;
/** The client's id for its own modules. No replica has it. */
const clientId = memberMax + 1;

type ClientStack<Command, Answer, Query, Result> = Bound<Service<Command, Answer, Query, Result>>;

/** The modules of a client of a cluster on Raft. */
const raftClientStack = <Command, Answer, Query, Result>(
  servers: readonly NodeId[],
  timeoutMs: number,
): ClientStack<Command, Answer, Query, Result> => {
  const bottom = sessionsOfClient<unknown>() as ReturnType<
    typeof sessionsOfClient<ServiceMessage<Answer, Query, Result>>
  >;
  const client = serviceClient<Command, Answer, Query, Result>({
    servers,
    timeoutMs,
    retryMs: { from: 100, to: 200 },
    join: (parts) => new Parts(parts) as Result,
  });
  return stack(client, { servers: bottom });
};

/**
 * A client of a replicated service. Commands are pipelined and applied at most once, even if they are sent repeatedly.
 * The client finds the leader and follows it. Typed by the state machine: commands and their answers, queries and their
 * results.
 */
export class ServiceConnection<Command, Answer, Query, Result> implements AsyncDisposable {
  readonly #host: ClientHost<Bound<Service<Command, Answer, Query, Result>>>;
  readonly #cluster: ConnectedCluster;
  readonly #commands = new CallTable<Pending<Answer>>();
  readonly #queries = new CallTable<Pending<Result>>();
  readonly #followers = new Map<number, Follower<Result>>();
  readonly #streams: ResultStreams<Result>;
  readonly #join: ((parts: readonly Result[]) => Result) | undefined;
  readonly #stopped = new AbortController();
  #last = 0;
  /** New calls are rejected. */
  #closed = false;
  /** The client is closing, which ends pending calls. */
  #isEnding = false;
  /** Set once the connections are closing. */
  #ended: Promise<void> | null = null;
  /** The internal error that ended the client. */
  #failure: Error | undefined;
  #forgetSignal: () => void = () => undefined;

  private constructor(
    file: ClusterFile,
    connector: Connector,
    timeoutMs: number,
    { onMark, join }: Omit<ConnectMachineOptions<Result>, "cluster" | "timeoutMs">,
    pbft: PbftClientParts | null,
  ) {
    this.#join = join;
    checkedCalls.set(this, {
      execute: (command: Command, signal, waits) => this.#execute(command, signal, waits),
      query: (query: Query, consistency, signal) => this.#query(query, consistency, signal),
      stream: (query: Query, consistency) => this.#stream(query, consistency),
      follow: (query: Query, signal, follower) => this.#follow(query, signal, follower),
      askProgress: () => this.#host.requests.askProgress!(),
      lead: pbft === null ? (request) => this.#cluster.lead(request) : null,
      failures: () => this.#cluster.failures,
      awaitsLookup: () => this.#cluster.connections.awaitsLookup,
      stopped: this.#stopped.signal,
    });
    this.#cluster = new ConnectedCluster(file, connector, {
      onSession: (change) => this.#host.sessionChanged(change),
      onMessage: (from, message) => this.#onMessage(from, message as ServiceMessage<Answer, Query, Result>),
    });
    const { members, connections } = this.#cluster;
    this.#streams = new ResultStreams(connections, timeoutMs);
    this.#host = new ClientHost({
      stack: (pbft?.stack as ClientStack<Command, Answer, Query, Result>) ?? raftClientStack(members, timeoutMs),
      self: pbft?.authenticator.self ?? clientId,
      authenticator: pbft?.authenticator,
      servers: members,
      carrier: {
        send: (to, message) => void connections.send(to, message),
        flush: () => connections.flush(),
      },
      on: {
        outcome: (id, outcome) => this.#onOutcome(id, outcome),
        result: (id, outcome, moreFrom) => this.#onResult(id, outcome, moreFrom),
        progressed: (ids, position) => {
          const calls = ids.map((id) => this.#followers.get(id)!.call);
          this.#followers.get(ids[0] ?? 0)?.onProgress(calls, position);
        },
      },
      onFailure: (error) => this.#fail(error as Error),
      onMark: onMark && guarded(onMark),
    });
    connections.start();
  }

  /**
   * Creates a client. It connects in the background: a command waits until a replica is available, or times out.
   *
   * @throws ConfigurationError, CertificateError.
   */
  static async open<C, A, Q, R>(connect: ConnectMachineOptions<R>): Promise<ServiceConnection<C, A, Q, R>> {
    checkConnectOptions("ServiceConnection.open", connect);
    const { cluster, timeoutMs = 10_000, signal, ...options } = connect;
    const file = typeof cluster === "string" ? readClusterFile(cluster) : cluster;
    if (file.consensus === "pbft" && connect.user !== undefined)
      throw new ConfigurationError("a cluster on PBFT has no users: leave out user and password");
    const connector = connectorIn(connect) ?? withLogin(await socketConnector(file.security, file.cluster), connect);
    // Loaded on demand, since most clusters use Raft.
    const pbft =
      file.consensus === "pbft"
        ? await (await import("../pbft/client-stack.ts")).pbftClientParts(file, timeoutMs)
        : null;
    const connection = new ServiceConnection<C, A, Q, R>(file, connector, timeoutMs, options, pbft);
    if (signal?.aborted === true) await connection.close();
    else if (signal !== undefined) connection.#forgetSignal = onAbort(signal, () => void connection.close());
    return connection;
  }

  /**
   * Executes a command, at most once.
   *
   * @throws CommandError, which says whether it took effect. If the command was not sent: PlainDataError if it is not
   * plain data, ArgumentError.
   */
  execute(command: Command, options?: CallOptions): Promise<Answer> {
    return attempt(() => this.#execute(plainCopy(command, "command"), signalOf("execute", options)));
  }

  /**
   * Runs a query, which changes nothing. Linearizable by default.
   *
   * @throws QueryError; PlainDataError if it is not plain data, ArgumentError.
   */
  query(query: Query, consistency: Consistency = "linearizable", options?: CallOptions): Promise<Result> {
    return attempt(() => {
      checkConsistency(consistency);
      return this.#query(plainCopy(query, "query"), consistency, signalOf("query", options));
    });
  }

  /**
   * Yields the result of a query, and then each new result, until the signal is aborted or the client closes. It may skip
   * results, but never goes back. It carries on if a replica or the leader fails, and waits while there is no leader.
   *
   * @throws QueryError if the query fails; PlainDataError if it is not plain data, ArgumentError.
   */
  follow(query: Query, options?: CallOptions): AsyncIterableIterator<Result> {
    const copy = plainCopy(query, "query");
    const signals = [this.#stopped.signal, signalOf("follow", options) ?? []].flat();
    const subscribe: Subscribe<Result> = (signal, onResult) =>
      this.#host.requests.follow === undefined
        ? this.#query(copy, "linearizable", signal)
        : this.#follow(copy, signal, {
            call: 0,
            onResult: (_call, result) => onResult(result),
            onProgress: noProgress,
          });
    return followedResults(subscribe, AbortSignal.any(signals));
  }

  /** The address of each replica, from the cluster file and from what replicas reported since. */
  get endpoints(): ReadonlyMap<NodeId, Address> {
    return this.#cluster.connections.addresses;
  }

  /**
   * The status of each replica, by id; null if it is unreachable, or does not respond within a second of another one.
   *
   * @throws OperatorError if no replica can be reached.
   */
  status(): Promise<ReadonlyMap<NodeId, ReplicaReport | null>> {
    return this.#cluster.status();
  }

  /**
   * Transfers leadership to a voter, and resolves once that voter leads. A failed transfer is not repeated, since
   * each attempt may cost an election.
   *
   * @throws OperatorError, ArgumentError.
   */
  async transferLeadership(to: NodeId): Promise<void> {
    checkMember(to, "to");
    await this.#cluster.lead({ kind: "transfer", to });
  }

  /**
   * Changes the membership, one change at a time. A new voter that does not catch up in time (`lags`) stays a learner.
   *
   * @throws OperatorError, ArgumentError.
   */
  async changeMembers(change: MembersChange): Promise<void> {
    checkOptions(change, "change");
    warnOfUnknownOptions("changeMembers", change, changeOptions);
    const { voters = [], learners = [], removed = [] } = change;
    for (const [name, ids] of Object.entries({ voters, learners, removed })) checkMembers(ids, name);
    await this.#cluster.lead({
      kind: "change members",
      voters: [...voters],
      learners: [...learners],
      removed: [...removed],
    });
  }

  /**
   * Announces the addresses of a member to all others; null removes them.
   *
   * @throws OperatorError, ArgumentError.
   */
  async setAddress(member: NodeId, address: MemberAddress | null): Promise<void> {
    checkMember(member, "member");
    if (address === null) return this.#cluster.lead({ kind: "address", member, address });
    checkOptions(address, "address");
    warnOfUnknownOptions("setAddress", address, addressOptions);
    const { peer, client } = address;
    checkAddress(peer, "peer");
    checkAddress(client, "client");
    await this.#cluster.lead({ kind: "address", member, address: { peer, client } });
  }

  /**
   * Closes the client. New calls are rejected, pending ones have `drainMs` to complete, and the replicas are asked to
   * drop the session. After that it takes at most a third of a second, even if no replica responds. A pending command
   * fails with "maybe" only if it was sent.
   *
   * @throws ArgumentError.
   */
  async close(options?: CloseOptions): Promise<void> {
    const drainMs = drainMsOf(options);
    this.#closed = true;
    const until = performance.now() + drainMs;
    while (this.#ended === null && this.#isBusy && performance.now() < until)
      await new Promise((resolve) => setTimeout(resolve, drainStepMs));
    this.#ended ??= this.#end();
    await this.#ended;
  }

  /** Same as `close`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  get #isBusy(): boolean {
    return !this.#commands.isEmpty || !this.#queries.isEmpty;
  }

  #execute(command: Command, signal: AbortSignal | undefined, waits = false): Promise<Answer> {
    if (signal?.aborted === true) return Promise.reject(new CommandError("cancelled", "no"));
    return this.#ask(this.#commands, signal, (id) => this.#host.requests.execute(id, command, waits));
  }

  #query(query: Query, consistency: Consistency, signal: AbortSignal | undefined): Promise<Result> {
    if (signal?.aborted === true) return Promise.reject(new QueryError("cancelled"));
    return this.#ask(this.#queries, signal, (id) => this.#host.requests.query(id, query, consistency));
  }

  #follow(query: Query, signal: AbortSignal | undefined, follower: Follower<Result>): Promise<Result> {
    if (signal?.aborted === true) return Promise.reject(new QueryError("cancelled"));
    return this.#ask(this.#queries, signal, (id) => {
      this.#followers.set(id, follower);
      this.#host.requests.follow!(id, query);
    });
  }

  async *#stream(query: Query, consistency: Consistency): AsyncGenerator<Result, void> {
    const left = new AbortController();
    let call = 0;
    const last = this.#ask(this.#queries, left.signal, (id) => {
      call = id;
      this.#host.requests.query(id, query, consistency, true);
    });
    try {
      yield* this.#streams.read(call, last);
    } finally {
      left.abort();
    }
  }

  #ask<T>(pending: CallTable<Pending<T>>, signal: AbortSignal | undefined, send: (id: number) => void): Promise<T> {
    if (this.#closed) return Promise.reject(new ClientClosedError("no", this.#failure));
    const id = ++this.#last;
    const ended = new Promise<T>((resolve, reject) => {
      pending.set(id, { resolve, reject });
      send(id);
    });
    if (signal === undefined) return ended;
    return ended.finally(onAbort(signal, () => this.#host.requests.cancel(id)));
  }

  #onMessage(from: NodeId, message: ServiceMessage<Answer, Query, Result>): void {
    this.#host.deliver(from, message);
    if (message.kind === "part" && !message.isLast)
      this.#streams.stopUnwanted(from, message, this.#queries.has(message.id));
  }

  #onOutcome(id: number, outcome: CommandOutcome<Answer>): void {
    const pending = this.#commands.take(id);
    if (outcome.kind === "answer") pending?.resolve(outcome.answer);
    else pending?.reject(this.#commandError(outcome));
  }

  #onResult(id: number, outcome: QueryOutcome<Result>, moreFrom: NodeId | undefined): void {
    if (moreFrom !== undefined && outcome.kind === "answer") {
      const follower = this.#followers.get(id);
      if (follower === undefined) this.#streams.add(id, outcome.result, moreFrom);
      return follower?.onResult(follower.call, outcome.result);
    }
    if (this.#followers.size > 0) this.#followers.delete(id);
    const pending = this.#queries.take(id);
    if (outcome.kind === "failed") pending?.reject(new QueryError(outcome.why, this.#unreachable(outcome.why)));
    else if (outcome.result instanceof Parts) this.#resolveJoined(outcome.result.parts as readonly Result[], pending);
    else pending?.resolve(outcome.result);
  }

  #commandError({ why, happened, error }: CommandOutcome<Answer> & { readonly kind: "failed" }): Error {
    if (this.#isEnding) return new ClientClosedError(happened);
    return new CommandError(why, happened, error ?? this.#unreachable(why));
  }

  #resolveJoined(parts: readonly Result[], pending: Pending<Result> | undefined): void {
    try {
      if (this.#join !== undefined) pending?.resolve(this.#join(parts));
      else if (parts.length === 1) pending?.resolve(parts[0]!);
      else
        throw new ConfigurationError(
          `the result came in ${parts.length} parts: open the client with \`join\`, the \`parts.join\` of the state machine`,
        );
    } catch (error) {
      pending?.reject(error as Error);
    }
  }

  /** Names the unreachable replicas for an error message, but only if they may have caused the failure. */
  #unreachable(why: string): string {
    return why === "timeout" ? this.#cluster.unreachable : "";
  }

  /** Ends pending calls, closes the session, then the connections. */
  async #end(): Promise<void> {
    this.#isEnding = true;
    // The client's module knows which commands were sent.
    for (const id of this.#commands.numbers()) this.#host.requests.cancel(id);
    this.#host.requests.leave();
    await this.#stop();
  }

  /** A module of the client threw: an internal error. It is unknown which commands were sent. */
  #fail(error: Error): void {
    this.#closed = true;
    this.#failure = error;
    this.#ended ??= this.#stop();
  }

  async #stop(): Promise<void> {
    this.#forgetSignal();
    this.#host.stop();
    this.#stopped.abort(new ClientClosedError("no", this.#failure));
    for (const { reject } of this.#commands.takeAll()) reject(new ClientClosedError("maybe", this.#failure));
    // Queries have no effect.
    for (const { reject } of this.#queries.takeAll()) reject(new ClientClosedError("no", this.#failure));
    await this.#cluster.close(this.#failure);
  }
}
