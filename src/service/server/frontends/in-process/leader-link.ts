import type { NodeId } from "../../../../model/index.ts";
import type { Connector } from "../../../client/connection/replica-link.ts";
import type { Consistency, Principal } from "../../../replication/index.ts";
import type { ReplicaReport } from "../../../wire/client-protocol.ts";
import type { ClusterMember } from "../../../wire/cluster-file.ts";
import type { AskedLeader } from "../../requests/access-questions.ts";
import type { Caller } from "../../requests/caller.ts";
import type {
  FrontEndHandler,
  LocalConnection,
  ReplicaRequest,
  ReplicaResponse,
} from "../../requests/request-handler.ts";
import { leaderHandler } from "./leader-handler.ts";

/** A link is closed after this long without a response, whether it is idle or a request is unanswered. */
const silenceMsMax = 3_000;
const pendingMax = 10_000;

const anonymous: Caller = { identity: { kind: "anonymous" }, frontEnd: "native" };

export interface LeaderLinkOptions {
  readonly connectorFor: (caller: Caller) => Connector;
  readonly members: () => readonly ClusterMember[];
  /** Without TLS, the leader can't tell that this replica is a member, and treats every caller as anonymous. */
  readonly hasTls: boolean;
}

interface Link {
  readonly leader: NodeId;
  readonly handler: FrontEndHandler;
  readonly connection: LocalConnection;
  readonly silence: NodeJS.Timeout;
}

/**
 * Sends the queries and status requests of a replica in a standstill to the leader, over one connection. A request that
 * gets no answer resolves to null.
 */
export class LeaderLink implements AskedLeader {
  readonly #options: LeaderLinkOptions;
  readonly #pending = new Map<number, (result: unknown) => void>();
  #link: Link | null = null;
  #lastId = 0;
  #isClosed = false;

  constructor(options: LeaderLinkOptions) {
    this.#options = options;
  }

  query(leader: NodeId, query: unknown, principal: Principal, consistency: Consistency): Promise<unknown> {
    return this.#ask(leader, (id) => [
      ...(this.#options.hasTls ? [{ kind: "act for", principal } as const] : []),
      { kind: "query", consistency, ids: [id], queries: [query] },
    ]);
  }

  report(leader: NodeId): Promise<ReplicaReport | null> {
    return this.#ask(leader, (id) => [{ kind: "status", id }]) as Promise<ReplicaReport | null>;
  }

  close(): void {
    this.#isClosed = true;
    this.#disconnect();
  }

  #ask(leader: NodeId, requestsOf: (id: number) => readonly ReplicaRequest[]): Promise<unknown> {
    if (this.#link?.leader !== leader) this.#connect(leader);
    const link = this.#link;
    if (link === null || this.#pending.size >= pendingMax) return Promise.resolve(null);
    if (this.#pending.size === 0) link.silence.refresh();
    return new Promise((resolve) => {
      this.#pending.set(++this.#lastId, resolve);
      for (const request of requestsOf(this.#lastId)) link.handler.handle(link.connection, request);
    });
  }

  #connect(leader: NodeId): void {
    this.#disconnect();
    const member = this.#options.members().find(({ id }) => id === leader);
    if (member === undefined || this.#isClosed) return;
    const handler = leaderHandler(this.#options.connectorFor, member, () => this.#disconnect());
    const connection = handler.open(anonymous, (response) => this.#onResponse(response));
    this.#link = { leader, handler, connection, silence: setTimeout(() => this.#disconnect(), silenceMsMax).unref() };
  }

  #disconnect(): void {
    clearTimeout(this.#link?.silence);
    this.#link?.handler.close(this.#link.connection);
    this.#link = null;
    for (const id of this.#pending.keys()) this.#end(id, null);
  }

  #onResponse(response: ReplicaResponse): void {
    this.#link?.silence.refresh();
    if (response.kind === "report") this.#end(response.id, response.report);
    else if (response.kind === "results")
      for (const [at, id] of response.ids.entries()) this.#end(id, response.results[at]);
    else if (response.kind === "queries refused") for (const id of response.ids) this.#end(id, null);
  }

  #end(id: number, result: unknown): void {
    this.#pending.get(id)?.(result);
    this.#pending.delete(id);
  }
}
