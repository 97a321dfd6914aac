import { setTimeout as sleep } from "node:timers/promises";
import type { NodeId } from "../../../model/index.ts";
import type { Consistency, Principal, ReplicaStatus, ToClient } from "../../replication/index.ts";
import { showsStandstill } from "../../replication/replica/standstill.ts";
import type { AccessQuery, AccessQuestion, AccessResult } from "../../store/auth/access-types.ts";
import { replicaPrincipal } from "../../store/auth/principal.ts";
import type { ReplicaReport } from "../../wire/client-protocol.ts";
import type { ReplicaPort } from "../replica/waiting-replica.ts";
import { type RightsGate, showsAccessControl } from "./rights-gate.ts";

/** A replica that is cut off, or whose disk has stalled, may never answer. */
const answerMsMax = 3_000;

interface AskedReplica {
  readonly requests: Pick<ReplicaPort["requests"], "receive">;
  readonly hasAccessControl: boolean;
  readonly hasTls: boolean;
  /** The last known status. */
  report(): ReplicaStatus;
  /** The current status. */
  status(): ReplicaStatus;
}

/** Sends requests to the leader. Each request resolves to null if it gets no answer. */
export interface AskedLeader {
  query(leader: NodeId, query: unknown, principal: Principal, consistency: Consistency): Promise<unknown>;
  report(leader: NodeId): Promise<ReplicaReport | null>;
}

type May = AccessQuestion & { readonly kind: "may" };

/** Why a question has no result. `no state`: the replica has applied nothing, and its disk shows no access control. */
type Silence = "no state" | "no answer";

/**
 * Asks this replica's store about users and rights, for requests that the store itself never sees. During a standstill,
 * the leader's store answers instead.
 */
export class AccessQuestions {
  /**
   * The client number under which the replica receives these queries. It is free, since connections are numbered from
   * 1.
   */
  static readonly client: number = 0;
  readonly #replica: AskedReplica;
  readonly #gate: RightsGate;
  readonly #leader: Pick<AskedLeader, "query">;
  readonly #pending = new Map<number, (result: unknown) => void>();
  #lastId = 0;

  constructor(replica: AskedReplica, gate: RightsGate, leader: Pick<AskedLeader, "query">) {
    this.#leader = leader;
    this.#replica = replica;
    this.#gate = gate;
  }

  /** Resolves to null if the replica can't answer now. The replica limits the pending queries. */
  async ask<Question extends AccessQuestion>(
    question: Question,
    principal: Principal,
    consistency: Consistency,
    timeoutMs: number = answerMsMax,
  ): Promise<AccessResult<Question> | null> {
    const result = await this.#ask(question, principal, consistency, timeoutMs);
    return typeof result === "string" ? null : result;
  }

  /**
   * Checks a right against the local state, without a read index. If the state gives no answer, the only right that is
   * granted is "connect", and only if access control can't have been enabled.
   */
  async askLocally(act: May["act"], principal: Principal, timeoutMs: number): Promise<AccessResult<May> | null> {
    const result = await this.#ask<May>({ kind: "may", act }, principal, "serializable", timeoutMs);
    if (typeof result !== "string") return result;
    // With TLS, access control may have been enabled since the last known status.
    const isUnguarded =
      result === "no state" ||
      (!this.#replica.hasTls && this.#gate.isOpen && !showsAccessControl(this.#replica.report()));
    return act === "connect" && isUnguarded ? { kind: "access", revision: 0, isPermitted: true } : null;
  }

  /** Resolves to whether this replica's own state has reached a read index. */
  async catchUp(): Promise<boolean> {
    const query: AccessQuery = { kind: "access", question: { kind: "status" } };
    return typeof (await this.#askOwn(query, replicaPrincipal, "linearizable", answerMsMax)) !== "string";
  }

  onReply(message: ToClient<unknown, unknown>): void {
    if (message.kind !== "results" && message.kind !== "queries refused") return;
    for (const [at, id] of message.ids.entries())
      this.#pending.get(id)?.(message.kind === "results" ? message.results[at] : message.why);
  }

  async #ask<Question extends AccessQuestion>(
    question: Question,
    principal: Principal,
    consistency: Consistency,
    timeoutMs: number,
  ): Promise<AccessResult<Question> | Silence> {
    const query: AccessQuery = { kind: "access", question };
    const gated = this.#gate.consistencyFor(consistency);
    const own = await this.#askOwn(query, principal, gated, timeoutMs);
    if (typeof own !== "string") return own as AccessResult<Question>;
    if (own !== "not leader") return "no answer";
    const status = this.#replica.status();
    if (!showsStandstill(status)) return gated === "serializable" && status.applied === 0 ? "no state" : "no answer";
    if (status.leader === null) return "no answer";
    const relayed = this.#relay(status.leader, question, principal, consistency);
    return (await Promise.race([relayed, sleep(timeoutMs, null, { ref: false })])) ?? "no answer";
  }

  async #relay<Question extends AccessQuestion>(
    leader: NodeId,
    question: Question,
    principal: Principal,
    consistency: Consistency,
  ): Promise<AccessResult<Question> | null> {
    const query: AccessQuery = { kind: "access", question };
    const result = (await this.#leader.query(leader, query, principal, consistency)) as AccessResult<Question> | null;
    if (result?.kind !== "refused" || (question.kind !== "password" && question.kind !== "token")) return result;
    // Without TLS, the leader can't tell a replica from a client, so it refuses to disclose password hashes or tokens.
    // That refusal says nothing about the client's login, so it is passed on only if access control is disabled.
    const status = await this.#relay(leader, { kind: "status" }, principal, consistency);
    return status?.kind === "access" && !status.isEnabled ? result : null;
  }

  /** Resolves to the result, or to a text that says why there is none. */
  #askOwn(query: AccessQuery, principal: Principal, consistency: Consistency, timeoutMs: number): Promise<unknown> {
    // A state machine without access control must not receive this query, which it does not know.
    if (!this.#replica.hasAccessControl) return Promise.resolve({ kind: "refused", why: "not enabled", revision: 0 });
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      const end = (result: unknown): void => {
        clearTimeout(late);
        this.#pending.delete(id);
        resolve(result);
      };
      const late = setTimeout(end, timeoutMs, "timed out").unref();
      this.#pending.set(id, end);
      const message = { kind: "query", consistency, ids: [id], queries: [query] } as const;
      this.#replica.requests.receive(AccessQuestions.client, message, principal);
    });
  }
}
