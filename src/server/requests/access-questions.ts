import type { Consistency, Principal, ToClient } from "../../replication/index.ts";
import type { AccessQuery, AccessQuestion, AccessResult } from "../../store/auth/access-types.ts";
import type { ReplicaPort } from "../replica/waiting-replica.ts";

/** A replica that is cut off, or whose disk has stalled, may never answer. */
const answerMsMax = 3_000;

interface AskedReplica {
  readonly requests: Pick<ReplicaPort["requests"], "receive">;
  readonly hasAccessControl: boolean;
}

/** Asks this replica's store about users and rights, for requests that the store itself never sees. */
export class AccessQuestions {
  /** The number by which the replica knows these queries. Connections are numbered from 1. */
  static readonly client: number = 0;
  readonly #replica: AskedReplica;
  readonly #pending = new Map<number, (result: unknown) => void>();
  #lastId = 0;

  constructor(replica: AskedReplica) {
    this.#replica = replica;
  }

  /** Resolves to null if the replica can't answer now. The replica limits the pending queries. */
  ask<Question extends AccessQuestion>(
    question: Question,
    principal: Principal,
    consistency: Consistency,
    timeoutMs: number = answerMsMax,
  ): Promise<AccessResult<Question> | null> {
    // Another state machine must not get a query that it does not know.
    if (!this.#replica.hasAccessControl) return Promise.resolve({ kind: "refused", why: "not enabled", revision: 0 });
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      const end = (result: unknown): void => {
        clearTimeout(late);
        this.#pending.delete(id);
        resolve(result as AccessResult<Question> | null);
      };
      const late = setTimeout(end, timeoutMs, null).unref();
      this.#pending.set(id, end);
      const queries: AccessQuery[] = [{ kind: "access", question }];
      const message = { kind: "query", consistency, ids: [id], queries } as const;
      this.#replica.requests.receive(AccessQuestions.client, message, principal);
    });
  }

  onReply(message: ToClient<unknown, unknown>): void {
    if (message.kind !== "results" && message.kind !== "queries refused") return;
    for (const [at, id] of message.ids.entries())
      this.#pending.get(id)?.(message.kind === "results" ? message.results[at] : null);
  }
}
