import { setTimeout as sleep } from "node:timers/promises";
import type { NodeId } from "../../../../../model/index.ts";
import { type CheckedCalls, checkedCalls } from "../../../../client/connection/checked-calls.ts";
import { type Connector, withConnector } from "../../../../client/connection/replica-link.ts";
import { ServiceConnection } from "../../../../client/connection/service-connection.ts";
import type { Configuration } from "../../../../consensus/raft/index.ts";
import type { Consistency, ReplicaStatus } from "../../../../replication/index.ts";
import { showsStandstill } from "../../../../replication/replica/standstill.ts";
import type { EtcdAnswer, EtcdCommand, EtcdQuery, EtcdResult } from "../../../../store/etcd/etcd-types.ts";
import type { ClusterMember } from "../../../../wire/cluster-file.ts";
import type { ReplicaConfiguration } from "../../../config/replica-configuration.ts";
import type { MemberUrls } from "../../../replica/member-urls.ts";
import { type Caller, principalOf } from "../../../requests/caller.ts";
import type { FrontEndHandler, LoginHandler } from "../../../requests/request-handler.ts";
import type { Admission } from "../../admission/admission.ts";
import { CommandGate } from "../../admission/command-gate.ts";
import { ClientPool, poolLimitsFor } from "../../in-process/client-pool.ts";
import { handlerConnectors } from "../../in-process/handler-connector.ts";
import { leaderHandler } from "../../in-process/leader-handler.ts";
import { Call } from "../call.ts";
import type { Output } from "../service.ts";
import { canceled, sourceChanged, stopped, timedOut, tooManyRequests } from "../statuses.ts";
import { kindOf } from "./command-kind.ts";
import { FeedRoom } from "./feed-room.ts";
import { LocalReads, requestMsMax } from "./local-reads.ts";
import { LocalReplica } from "./local-replica.ts";

export interface BackendOptions {
  readonly configuration: ReplicaConfiguration;
  readonly handler: LoginHandler;
  readonly admission: Admission;
  /** The current members with their client addresses, this replica included. */
  readonly members: () => readonly ClusterMember[];
  /** Whether this replica knows that it was removed from the cluster. */
  readonly isRemoved: () => boolean;
  readonly status: () => ReplicaStatus;
  /** Resolves when this replica has freed the disk space of deleted data, or after `waitMsMax`. */
  readonly freeSpace: (waitMsMax: number) => Promise<void>;
  readonly urlsOf: (member: NodeId) => MemberUrls;
}

export type StoreConnection = ServiceConnection<EtcdCommand, EtcdAnswer, EtcdQuery, EtcdResult>;

type StoreCalls = CheckedCalls<EtcdCommand, EtcdAnswer, EtcdQuery, EtcdResult>;

/** The cheapest query, sent to learn whether a replica can answer reads. It asks for a lease id that never exists. */
export const probe: EtcdQuery = { dialect: "etcd", kind: "lease", lease: 0, withKeys: false };
/** A caller without rights. It can still send a `probe`, because a refusal by the store also counts as an answer. */
export const anonymous: Caller = { identity: { kind: "anonymous" }, frontEnd: "etcd" };
const standingMsMax = 500;
const probePauseMs = 25;
const catchUpPauseMs = 1_000;
/**
 * The number of linearizable range reads that may wait for a majority, each on a connection of its own. Further range
 * reads first wait on their caller's shared connection, where waiting is cheap.
 */
const waitingRangesMax = 64;

/**
 * The reads of one caller share a connection to the replica, which answers them in order. A client with more pending
 * reads than this gets a connection of its own for the rest. The replica serves its connections in turns.
 */
const sharedReadsMax = 4;

/** The pending short reads of one client. */
interface Reader {
  readonly number: number;
  reads: number;
}

type ReadOrigin = Pick<Call, "caller"> & Partial<Pick<Call, "connection" | "isOver">>;

const ignore = (): void => undefined;

/**
 * Connects the API's methods to the store. Refusals of the store are returned, and every other failure is thrown.
 *
 * Clients of this API can't be redirected. So every read, whatever its consistency, goes to the *source*
 * (`replica.source`): this replica, or the leader while this replica is in a standstill.
 */
export class Backend {
  readonly replica: LocalReplica;
  readonly feedRoom: FeedRoom = new FeedRoom();
  readonly options: BackendOptions;
  readonly #connectorFor: (caller: Caller) => Connector;
  readonly #clients: ClientPool<StoreConnection>;
  /** Lease commands have their own pool, so that grants and renewals never wait for the clients of other commands. */
  readonly #leaseClients: ClientPool<StoreConnection>;
  readonly #gate: CommandGate;
  readonly #reads = new Map<string, LocalReads<EtcdResult>>();
  readonly #readers = new WeakMap<object, Reader>();
  #readerCount = 0;
  /** The highest revision of a write that was answered here. */
  #written = 0;
  /** The range reads that have opened a connection, but have not received the first part of their result. */
  readonly #waitingRanges = new Set<object>();
  #hasEpoch = false;
  /** Whether this replica's own state has caught up at least once since the start. */
  #isReady = false;
  #probing: Promise<void> | null = null;
  #isClosed = false;

  constructor(options: BackendOptions) {
    const { configuration, handler, members, status } = options;
    this.options = options;
    this.#gate = new CommandGate(options.admission.writes, requestMsMax);
    this.replica = new LocalReplica(configuration.cluster, configuration.member, status);
    this.#connectorFor = handlerConnectors(handler, configuration);
    this.#clients = new ClientPool(poolLimitsFor(() => members().length));
    this.#leaseClients = new ClientPool(poolLimitsFor(() => members().length));
  }

  get hasCaughtUp(): boolean {
    return this.#isReady;
  }

  /** Whether a command is pending. It may outlive its call, as the removal of a lock's waiter does. */
  get isWriting(): boolean {
    return this.#gate.isBusy;
  }

  /**
   * Waits until every member supports etcd's dialect of requests, and this replica has caught up once. A replica that
   * is still replaying its log would serve an older state than before its restart. A replica in a standstill reads from
   * the leader, so it waits only until there is a leader.
   */
  async ready(caller: Caller): Promise<void> {
    if (this.#isReady) return;
    this.#probing ??= this.#probe(caller).finally(() => {
      this.#probing = null;
    });
    await this.#probing;
  }

  /** Like `ready`, but the wait of a call ends with the call. */
  readyFor(origin: Pick<Call, "caller">): Promise<void> {
    const ready = this.ready(origin.caller);
    return origin instanceof Call ? origin.waitFor(ready) : ready;
  }

  /**
   * Waits in the background until this replica has caught up. That needs a majority, which may be gone by the time the
   * first call arrives.
   */
  async catchUp(): Promise<void> {
    while (!this.#isReady && !this.#isClosed && !this.options.isRemoved()) {
      await this.ready(anonymous).catch(ignore);
      if (!this.#isReady) await sleep(catchUpPauseMs, undefined, { ref: false });
    }
  }

  /**
   * Executes a command at most once, whichever replica leads. If `origin` is a call that ends before the command is
   * sent, the command is dropped.
   */
  async execute(command: EtcdCommand, origin: Call | Pick<Call, "caller">): Promise<EtcdAnswer> {
    const { caller } = origin;
    const call = origin instanceof Call ? origin : null;
    if (!this.#isReady) await this.readyFor(origin);
    const kind = kindOf(command);
    const gated = {
      kind,
      principal: principalOf(caller),
      connection: call?.connection ?? this,
      bytes: kind === "lease" ? 0 : (call?.requestBytes ?? 0),
      onCancel: (action: () => void) => call?.onEnd(action) ?? ignore,
    };
    const clients = kind === "lease" ? this.#leaseClients : this.#clients;
    const answer = await this.#gate.run(gated, (session, deadline) =>
      clients.use(
        session,
        () => this.#openClient(caller),
        (client) => {
          if (call?.isOver) throw canceled;
          if (call !== null && kind !== "lease") call.mayHaveWritten = true;
          return (checkedCalls.get(client) as StoreCalls).execute(command, deadline);
        },
      ),
    );
    if (answer === null) throw tooManyRequests;
    if (answer.revision > this.#written) this.#written = answer.revision;
    return answer;
  }

  /** Runs a query whose result has one part. */
  query(query: EtcdQuery, consistency: Consistency, origin: ReadOrigin): Promise<EtcdResult> {
    if (this.#isReady) return this.#queryAt(this.replica.source, query, consistency, origin);
    return this.readyFor(origin).then(() => this.#queryAt(this.replica.source, query, consistency, origin));
  }

  /** The members of the cluster, as the source knows them. */
  async configuration(): Promise<Configuration> {
    const { source } = this.replica;
    return (source === this.#self ? this.options.status() : await this.#reportOf(source)).configuration;
  }

  /**
   * Runs a query whose result may have many parts. The parts wait while `output` is full, and stop when the call is
   * over.
   */
  async queryParts(
    query: EtcdQuery,
    consistency: Consistency,
    call: Call,
    onPart: (part: EtcdResult, isLast: boolean) => void,
    output?: Omit<Output<never>, "send">,
  ): Promise<void> {
    if (!this.#isReady) await this.readyFor(call);
    const { source } = this.replica;
    const needsProbe =
      consistency === "linearizable" ? this.#waitingRanges.size >= waitingRangesMax : this.#written > 0;
    if (needsProbe) await this.#queryAt(source, probe, consistency, call);
    if (call.isOver) throw canceled;
    // A long result can be stopped only by closing its connection, so each such query gets its own connection.
    const reads: LocalReads<EtcdResult> = this.#readsAt(source, call.caller, () => reads.close(sourceChanged), ignore);
    this.#waitingRanges.add(reads);
    let withdraw: (() => void) | undefined;
    await new Promise<void>((resolve, reject) => {
      const receive = (part: EtcdResult, isLast: boolean): void => {
        this.#waitingRanges.delete(reads);
        try {
          onPart(part, isLast);
        } catch (error) {
          reject(error);
          return reads.close(canceled);
        }
        if (isLast) return resolve();
        if (output?.isFull !== true) return;
        reads.setKeepsUp(false);
        void output.drained().then(() => reads.setKeepsUp(true));
      };
      reads.add({ query, consistency, onPart: receive, onFailure: reject });
      withdraw = call.onEnd(() => reject(canceled));
    }).finally(() => {
      withdraw?.();
      this.#waitingRanges.delete(reads);
      reads.close(canceled);
    });
  }

  /**
   * The request handler of the source. If the source is another replica and the link to it is lost, the call is
   * aborted.
   */
  handlerFor(call: Call, source: NodeId = this.replica.source): FrontEndHandler {
    return this.#handlerAt(source, () => call.abort(sourceChanged));
  }

  /**
   * Like `handlerFor`, for a call that follows changes. The call is also aborted if its source may be in a standstill.
   * The client then resumes with a new call.
   */
  feedHandlerFor(call: Call): FrontEndHandler {
    const { source } = this.replica;
    call.onEnd(this.replica.onDoubtfulSource(source, () => call.abort(sourceChanged)));
    return this.handlerFor(call, source);
  }

  /** Runs an operator's `work` with a client of the cluster, which follows the leader. */
  async withClient<T>(caller: Caller, work: (client: StoreConnection) => Promise<T>): Promise<T> {
    const result = await this.#clients.use(`operator ${principalOf(caller)}`, () => this.#openClient(caller), work);
    if (result === null) throw tooManyRequests;
    return result;
  }

  /** Fails the pending commands and short reads. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const reads of this.#reads.values()) reads.close(stopped);
    await Promise.all([this.#clients.close(), this.#leaseClients.close()]);
  }

  get #self(): NodeId {
    return this.options.configuration.member;
  }

  async #probe(caller: Caller): Promise<void> {
    const untilMs = performance.now() + requestMsMax;
    const patientUntilMs = performance.now() + standingMsMax;
    for (;;) {
      const { source, standsStill, status } = this.replica;
      this.#hasEpoch ||= status.origin !== undefined;
      if (this.#hasEpoch && source !== this.#self) return;
      if (this.#hasEpoch && !standsStill) break;
      if (this.#isClosed) throw stopped;
      if (performance.now() > untilMs) throw timedOut;
      if (source !== this.#self) this.#hasEpoch = (await this.#reportOf(source)).origin !== undefined;
      // A replica in a standstill may have no state at all, so fail early and let the client try another replica.
      else if (standsStill && !this.#hasEpoch && performance.now() > patientUntilMs) throw sourceChanged;
      await sleep(probePauseMs);
    }
    try {
      await this.#read(this.#self, probe, "linearizable", { caller }, 0);
      this.#isReady = true;
    } catch (error) {
      // The failure doesn't matter if this replica has entered a standstill in the meantime: reads then go to the
      // leader.
      if (this.replica.source === this.#self) throw error;
    }
  }

  async #reportOf(leader: NodeId): Promise<ReplicaStatus> {
    const report = await this.options.handler.leader.report(leader);
    if (report === null || showsStandstill(report)) throw sourceChanged;
    return report;
  }

  async #queryAt(source: NodeId, query: EtcdQuery, consistency: Consistency, origin: ReadOrigin): Promise<EtcdResult> {
    const written = this.#written;
    const reader = this.#readerOf(origin.connection ?? this);
    reader.reads++;
    const lane = reader.reads > sharedReadsMax ? reader.number : 0;
    try {
      const result = await this.#read(source, query, consistency, origin, lane);
      // etcd answers a write only after the contacted member has applied it, so clients expect to read the write at
      // that member. If this result is older than a write that was answered here, repeat the read as a linearizable one.
      return result.revision >= written ? result : await this.#read(source, query, "linearizable", origin, lane);
    } finally {
      reader.reads--;
    }
  }

  #readerOf(connection: object): Reader {
    if (!this.#readers.has(connection)) this.#readers.set(connection, { number: ++this.#readerCount, reads: 0 });
    return this.#readers.get(connection)!;
  }

  /** Lane 0 is the shared connection of the caller. */
  #read(
    source: NodeId,
    query: EtcdQuery,
    consistency: Consistency,
    origin: ReadOrigin,
    lane: number,
  ): Promise<EtcdResult> {
    const { caller } = origin;
    if (this.#isClosed) throw stopped;
    const key = `${source} ${lane} ${principalOf(caller)}`;
    const reads = this.#reads.get(key) ?? this.#openReads(key, caller, source);
    return new Promise((onPart, onFailure) => reads.add({ query, consistency, origin, onPart, onFailure }));
  }

  /** @throws Status if this replica doesn't know the address of the source. */
  #handlerAt(source: NodeId, onLost: () => void): FrontEndHandler {
    if (source === this.#self) return this.options.handler;
    const member = this.options.members().find(({ id }) => id === source);
    if (member === undefined) throw sourceChanged;
    return leaderHandler(this.#connectorFor, member, onLost);
  }

  /** `onLost` is called if the source can't answer any more. */
  #readsAt(source: NodeId, caller: Caller, onLost: () => void, onIdle: () => void): LocalReads<EtcdResult> {
    const onTurnedAway = (): void => {
      if (this.replica.source !== source) onLost();
    };
    return new LocalReads(this.#handlerAt(source, onLost), caller, onIdle, onTurnedAway);
  }

  #openReads(key: string, caller: Caller, source: NodeId): LocalReads<EtcdResult> {
    const end = (): void => {
      this.#reads.delete(key);
      reads.close(sourceChanged);
    };
    const reads = this.#readsAt(source, caller, end, end);
    this.#reads.set(key, reads);
    return reads;
  }

  #openClient(caller: Caller): Promise<StoreConnection> {
    const { configuration, members } = this.options;
    const { file, cluster, security } = configuration;
    const options = { cluster: { file, cluster, security, members: members() }, timeoutMs: requestMsMax };
    return ServiceConnection.open(withConnector(options, this.#connectorFor(caller)));
  }
}
