import type { ToClient, ToReplica } from "../../replication/index.ts";
import type { OperatorAnswer, OperatorRequest } from "../../wire/client-protocol.ts";
import type { SnapshotRequest, SnapshotResponse } from "../../wire/snapshot-protocol.ts";
import type { ClientTrust } from "../pbft/client-trust.ts";
import type { ReplicaListener } from "../replica/replica-node.ts";
import type { ReplicaPort } from "../replica/waiting-replica.ts";
import type { Caller } from "./caller.ts";
import { isOperatorRequest, type OperatedReplica, OperatorRequests } from "./operator-requests.ts";
import { type SavedReplica, SnapshotStreams } from "./snapshot-streams.ts";

/** A message of a client, or a request of an operator. The front end has validated its shape. */
export type ReplicaRequest = ToReplica<unknown> | OperatorRequest | SnapshotRequest;

export type ReplicaResponse = ToClient<unknown, unknown> | OperatorAnswer | SnapshotResponse;

/** A caller's connection to this replica. */
export interface LocalConnection {
  readonly kind: "local";
  readonly caller: Caller;
  /** The number by which the replica knows the client. It is never reused. */
  readonly id: number;
}

/**
 * A caller's connection through this replica to another one, for front ends whose callers cannot follow a redirect. As
 * with any forwarded request, only this replica knows the caller: the other one sees a member of the cluster.
 */
export interface RelayedConnection {
  readonly kind: "relayed";
  readonly caller: Caller;
  readonly relay: (request: ReplicaRequest) => void;
}

export interface HandledReplica extends OperatedReplica, SavedReplica {
  readonly requests: ReplicaPort["requests"];
}

/**
 * The only way from a front end to the replica. A front end authenticates a caller, opens a connection for it, and passes
 * each request to `handle`. Requests of one connection reach the replica in order. Responses are not paired with
 * requests here: a request may have none, or several.
 */
export class RequestHandler {
  /** Receives the indications of the replica, and routes them to the connections. */
  readonly replicaListener: ReplicaListener = {
    onReply: (connection, message) => this.#respond(connection, message),
    onStatus: () => this.#operators.onStatus(),
    onOperated: (operation, refusal, leader) => this.#operators.onOperated(operation, refusal, leader),
    onBackup: (connection, step) => this.#snapshots.onStep(connection, step),
  };
  readonly #replica: HandledReplica;
  readonly #operators: OperatorRequests;
  readonly #snapshots: SnapshotStreams;
  readonly #trust: ClientTrust | undefined;
  readonly #responders = new Map<number, (response: ReplicaResponse) => void>();
  #lastId = 0;
  #clientMessages = 0;

  /** `trust` exists only with PBFT and TLS. */
  constructor(replica: HandledReplica, trust: ClientTrust | undefined) {
    this.#replica = replica;
    this.#trust = trust;
    this.#operators = new OperatorRequests(replica, (connection, answer) => this.#respond(connection, answer));
    this.#snapshots = new SnapshotStreams(replica, (connection, response) => this.#respond(connection, response));
  }

  /** The number of open connections to this replica, of the client messages that it has received, and of saves. */
  get counts(): { readonly clients: number; readonly clientMessages: number; readonly snapshotSaves: number } {
    return {
      clients: this.#responders.size,
      clientMessages: this.#clientMessages,
      snapshotSaves: this.#snapshots.count,
    };
  }

  /** `respond` may be called from within `handle`. It must copy what it keeps, since a response may share replica state. */
  open(caller: Caller, respond: (response: ReplicaResponse) => void): LocalConnection {
    const id = ++this.#lastId;
    this.#responders.set(id, respond);
    this.#trust?.opened(id, caller.identity);
    return { kind: "local", caller, id };
  }

  /** The replica may keep the request, so the front end must not modify it afterwards. */
  handle(connection: LocalConnection | RelayedConnection, request: ReplicaRequest): void {
    if (connection.kind === "relayed") return connection.relay(request);
    if (request.kind === "save snapshot") return this.#snapshots.begin(connection.id, request);
    if (isOperatorRequest(request)) return this.#operators.handle(connection.id, request);
    this.#clientMessages++;
    this.#trust?.received(connection.id, request);
    this.#replica.requests.receive(connection.id, request);
  }

  /** Back-pressure: while a caller does not keep up with its responses, further parts of long results are held back. */
  setKeepsUp({ id }: LocalConnection, keepsUp: boolean): void {
    this.#snapshots.setKeepsUp(id, keepsUp);
    this.#replica.requests.keepsUp(id, keepsUp);
  }

  /** Ends a connection. Its pending responses are dropped. */
  close({ id }: LocalConnection): void {
    this.#responders.delete(id);
    this.#snapshots.close(id);
    this.#trust?.closed(id);
    this.#replica.requests.left(id);
  }

  #respond(connection: number, response: ReplicaResponse): void {
    this.#responders.get(connection)?.(response);
  }
}

/** The part of the handler that front ends use. */
export type FrontEndHandler = Pick<RequestHandler, "open" | "handle" | "setKeepsUp" | "close">;
