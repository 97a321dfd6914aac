import type { NodeId } from "../../../model/index.ts";
import type { Consistency, Principal, ReplicaStatus, ToClient, ToReplica } from "../../replication/index.ts";
import { showsStandstill } from "../../replication/replica/standstill.ts";
import type { OperatorAnswer, OperatorRequest } from "../../wire/client-protocol.ts";
import type { LoginRequest, LoginResponse } from "../../wire/login-protocol.ts";
import type { SnapshotRequest, SnapshotResponse } from "../../wire/snapshot-protocol.ts";
import type { RequestLog, Sender } from "../log/request-log.ts";
import type { ClientTrust } from "../pbft/client-trust.ts";
import type { ReplicaListener } from "../replica/replica-node.ts";
import type { ReplicaPort } from "../replica/waiting-replica.ts";
import { AccessQuestions, type AskedLeader } from "./access-questions.ts";
import { type Caller, principalOf } from "./caller.ts";
import { Logins } from "./logins.ts";
import { isOperatorRequest, type OperatedReplica, OperatorRequests } from "./operator-requests.ts";
import { PendingRequests, RequestMetrics } from "./request-metrics.ts";
import { RightsGate } from "./rights-gate.ts";
import { type SavedReplica, SnapshotStreams } from "./snapshot-streams.ts";

/** A message of a client, or a request of an operator. The front end has validated its shape. */
export type ReplicaRequest = ToReplica<unknown> | OperatorRequest | SnapshotRequest | LoginRequest;

export type ReplicaResponse = ToClient<unknown, unknown> | OperatorAnswer | SnapshotResponse | LoginResponse;

/** A caller's connection to this replica. */
export interface LocalConnection {
  readonly kind: "local";
  readonly caller: Caller;
  /** The number by which the replica knows the client. It is never reused. */
  readonly id: number;
}

/**
 * A caller's connection through this replica to another one, for front ends whose callers cannot follow a redirect. The other
 * replica sees a member that acts for the caller.
 */
export interface RelayedConnection {
  readonly kind: "relayed";
  readonly caller: Caller;
  readonly relay: (request: ReplicaRequest) => void;
}

export interface HandledReplica extends OperatedReplica, SavedReplica {
  readonly requests: ReplicaPort["requests"];
  readonly hasAccessControl: boolean;
  readonly isAccessControlEnabled: boolean;
  readonly removedBy: NodeId | null;
  status(): ReplicaStatus;
  isMember(id: NodeId): boolean;
}

/** What the handler keeps for a local connection. */
interface Client {
  readonly respond: (response: ReplicaResponse) => void;
  /** Null for the etcd front end, which counts its own calls. */
  readonly pending: PendingRequests | null;
  principal: Principal;
  /** The caller for which a member relays. */
  actsFor?: Principal;
  isLoggingIn?: boolean;
}

/**
 * The only way from a front end to the replica. A front end authenticates a caller, opens a connection for it, and passes
 * each request to `handle`. Requests of one connection reach the replica in order. Responses are not paired with
 * requests here: a request may have none, or several. Each request is stamped with its caller's principal, by which the
 * state machine decides.
 */
export class RequestHandler {
  /** Receives the indications of the replica, and routes them to the connections. */
  readonly replicaListener: ReplicaListener = {
    onReply: (connection, message) =>
      connection === AccessQuestions.client ? this.questions.onReply(message) : this.#reply(connection, message),
    onStatus: () => this.#operators.onStatus(),
    onOperated: (operation, refusal, leader) => this.#operators.onOperated(operation, refusal, leader),
    onBackup: (connection, step) => this.#snapshots.onStep(connection, step),
  };
  readonly questions: AccessQuestions;
  readonly logins: Logins;
  readonly gate: RightsGate;
  readonly leader: AskedLeader;
  readonly log: RequestLog;
  readonly metrics: RequestMetrics = new RequestMetrics();
  readonly #replica: HandledReplica;
  readonly #operators: OperatorRequests;
  readonly #snapshots: SnapshotStreams;
  readonly #trust: ClientTrust | undefined;
  readonly #clients = new Map<number, Client>();
  #lastId = 0;
  #clientMessages = 0;

  /** `trust` exists only with PBFT and TLS. */
  constructor(replica: HandledReplica, trust: ClientTrust | undefined, leader: AskedLeader, log: RequestLog) {
    this.log = log;
    this.leader = leader;
    this.#replica = replica;
    this.#trust = trust;
    this.gate = new RightsGate(() => replica.report());
    this.questions = new AccessQuestions(replica, this.gate, leader);
    this.logins = new Logins(this.questions, () => this.hasStaleRights, log);
    this.#operators = new OperatorRequests(
      replica,
      this.questions,
      this.gate,
      (connection, answer) => this.#respond(connection, answer),
      log,
    );
    this.#snapshots = new SnapshotStreams(replica, (connection, response) => this.#respond(connection, response));
  }

  /** The metrics of this replica's clients. */
  get counts(): Readonly<Record<"clients" | "clientMessages" | "snapshotSaves" | "backupVerifiedSeconds", number>> {
    return {
      clients: this.#clients.size,
      clientMessages: this.#clientMessages,
      snapshotSaves: this.#snapshots.count,
      backupVerifiedSeconds: this.#operators.backupVerifiedSeconds,
    };
  }

  /** Whether this replica must serve no data: it was removed, so it will never learn that a right was revoked. */
  get hasStaleRights(): boolean {
    return (
      this.#replica.removedBy !== null &&
      (this.#replica.isAccessControlEnabled || showsStandstill(this.#replica.status()))
    );
  }

  /**
   * Called when this replica learns of its removal. If its rights are stale it stops serving watches, and clients
   * notice the silence and move to another replica.
   */
  onRemoved(): void {
    if (this.hasStaleRights) for (const id of this.#clients.keys()) this.#replica.requests.left(id);
  }

  /**
   * After a restart, the replica's state may grant rights that were revoked later. This starts the wait until it has
   * caught up with a leader. Call it once the replica has a status.
   */
  start(): void {
    void this.gate.catchUp(() => {
      this.#replica.requests.askStatus();
      return this.questions.catchUp();
    });
  }

  /** `respond` may be called from within `handle`. It must copy what it keeps, since a response may share replica state. */
  open(caller: Caller, respond: (response: ReplicaResponse) => void): LocalConnection {
    const id = ++this.#lastId;
    const connection = { kind: "local", caller, id } as const;
    // The other front ends log their slow requests themselves, and so does a member that relays.
    const isLogged = caller.frontEnd === "native" && caller.identity.kind !== "member";
    const onSlow = (method: string, ms: number, code: string): void =>
      this.log.onSlow(`native ${method}`, ms, this.#loggedSender(connection, client), code === "ok" ? "" : code);
    const pending = caller.frontEnd === "etcd" ? null : new PendingRequests(isLogged ? onSlow : undefined);
    const client: Client = { respond, pending, principal: this.#principalOf(caller) };
    this.#clients.set(id, client);
    this.#trust?.opened(id, caller.identity);
    return connection;
  }

  /** The replica may keep the request, so the front end must not modify it afterwards. */
  handle(connection: LocalConnection | RelayedConnection, request: ReplicaRequest): void {
    if (connection.kind === "relayed") return connection.relay(request);
    const client = this.#clients.get(connection.id);
    if (client === undefined) return;
    if (request.kind === "log in") return void this.#logIn(connection, client, request);
    if (request.kind === "act for") return void Object.assign(client, { actsFor: request.principal });
    const principal = this.#replica.hasAccessControl ? this.#senderOf(connection, client) : undefined;
    if (request.kind === "save snapshot" && this.hasStaleRights)
      return client.respond({ kind: "snapshot refused", why: "not ready" });
    if (request.kind === "save snapshot") return this.#snapshots.begin(connection.id, this.#gated(request), principal);
    if (isOperatorRequest(request))
      return this.#operators.handle(connection.id, request, principal, this.#loggedSender(connection, client));
    this.#clientMessages++;
    if (client.pending !== null) this.metrics.onRequest(client.pending, request);
    if (request.kind === "query" && this.hasStaleRights)
      return this.#reply(connection.id, { kind: "queries refused", ids: request.ids, why: "not leader", leader: null });
    this.#trust?.received(connection.id, request);
    this.#replica.requests.receive(connection.id, request.kind === "query" ? this.#gated(request) : request, principal);
  }

  /** Back-pressure: while a caller does not keep up with its responses, further parts of long results are held back. */
  setKeepsUp({ id }: LocalConnection, keepsUp: boolean): void {
    this.#snapshots.setKeepsUp(id, keepsUp);
    this.#replica.requests.keepsUp(id, keepsUp);
  }

  /** Ends a connection. Its pending responses are dropped. */
  close({ id }: LocalConnection): void {
    this.#clients.delete(id);
    this.#snapshots.close(id);
    this.#trust?.closed(id);
    this.#replica.requests.left(id);
  }

  #reply(connection: number, message: ToClient<unknown, unknown>): void {
    const client = this.#clients.get(connection);
    if (client === undefined) return;
    if (client.pending !== null) this.metrics.onResponse(client.pending, message);
    client.respond(message);
  }

  #respond(connection: number, response: ReplicaResponse): void {
    this.#clients.get(connection)?.respond(response);
  }

  #gated<Read extends { readonly consistency: Consistency }>(read: Read): Read {
    const consistency = this.gate.consistencyFor(read.consistency);
    return consistency === read.consistency ? read : { ...read, consistency };
  }

  #principalOf(caller: Caller): Principal {
    return principalOf(caller, this.#replica.hasTls ? "tls" : "open");
  }

  /**
   * The principal of a request: the caller for which a member relays, or else the connection's own. Membership is
   * checked for each request, because the certificate of a removed replica stays valid.
   */
  #senderOf({ caller: { identity } }: LocalConnection, { principal, actsFor }: Client): Principal {
    return actsFor !== undefined && identity.kind === "member" && this.#replica.isMember(identity.member)
      ? actsFor
      : principal;
  }

  #loggedSender(connection: LocalConnection, client: Client): Sender {
    return { principal: this.#senderOf(connection, client), address: connection.caller.address };
  }

  /** A connection has one login pending at a time, so it can't fill the queue of passwords. */
  async #logIn(
    { id, caller }: LocalConnection,
    client: Client,
    { user, password }: LoginRequest & { kind: "log in" },
  ): Promise<void> {
    if (client.isLoggingIn === true) return this.#respond(id, { kind: "login", outcome: "unavailable" });
    client.isLoggingIn = true;
    const outcome = await this.logins.check(user, password, caller);
    client.isLoggingIn = false;
    if (outcome.kind !== "unavailable") client.principal = this.#principalOf({ ...caller, login: outcome.login });
    this.#respond(id, { kind: "login", outcome: outcome.kind });
  }
}

/** The part of the handler that front ends use. */
export type FrontEndHandler = Pick<RequestHandler, "open" | "handle" | "setKeepsUp" | "close">;

/** For front ends that check passwords or tokens themselves. */
export type LoginHandler = FrontEndHandler &
  Pick<RequestHandler, "questions" | "leader" | "logins" | "log" | "hasStaleRights">;
