import type { Consistency, Principal, ReplicaStatus, ToClient } from "../../replication/index.ts";
import type { AccessQuery, AccessQuestion, AccessResult } from "../../store/auth/access-types.ts";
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
}

type May = AccessQuestion & { readonly kind: "may" };

/** Why a question has no result. `no state`: the replica has applied nothing, and its disk shows no access control. */
type Silence = "no state" | "no answer";

/** Asks this replica's store about users and rights, for requests that the store itself never sees. */
export class AccessQuestions {
  /** The number by which the replica knows these queries. Connections are numbered from 1. */
  static readonly client: number = 0;
  readonly #replica: AskedReplica;
  readonly #gate: RightsGate;
  readonly #pending = new Map<number, (result: unknown) => void>();
  #lastId = 0;

  constructor(replica: AskedReplica, gate: RightsGate) {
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
   * Asks the local state for a right. Without an answer, a principal may only connect, and only where access control
   * can't have been enabled.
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

  onReply(message: ToClient<unknown, unknown>): void {
    if (message.kind !== "results" && message.kind !== "queries refused") return;
    for (const [at, id] of message.ids.entries())
      this.#pending.get(id)?.(message.kind === "results" ? message.results[at] : message.why);
  }

  #ask<Question extends AccessQuestion>(
    question: Question,
    principal: Principal,
    asked: Consistency,
    timeoutMs: number,
  ): Promise<AccessResult<Question> | Silence> {
    // Another state machine must not get a query that it does not know.
    if (!this.#replica.hasAccessControl) return Promise.resolve({ kind: "refused", why: "not enabled", revision: 0 });
    const id = ++this.#lastId;
    const consistency = this.#gate.consistencyFor(asked);
    return new Promise((resolve) => {
      const end = (result: unknown): void => {
        clearTimeout(late);
        this.#pending.delete(id);
        if (typeof result !== "string") return resolve(result as AccessResult<Question>);
        resolve(result === "not leader" && consistency === "serializable" ? "no state" : "no answer");
      };
      const late = setTimeout(end, timeoutMs, "timed out").unref();
      this.#pending.set(id, end);
      const queries: AccessQuery[] = [{ kind: "access", question }];
      const message = { kind: "query", consistency, ids: [id], queries } as const;
      this.#replica.requests.receive(AccessQuestions.client, message, principal);
    });
  }
}
