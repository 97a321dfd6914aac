import type { NodeId } from "../../model/index.ts";
import type { OperationRefusal, OperatorAction } from "../../replication/index.ts";
import type { OperatorAnswer, OperatorRequest, ReplicaReport } from "../../wire/client-protocol.ts";
import { notOfferedByPbft } from "../../wire/pbft/limits.ts";
import type { ReplicaPort } from "../replica/waiting-replica.ts";

/** An operator gets the last known status if a new one is not available within this time because of the disk. */
const statusMsMax = 500;

const operatorKinds: Record<OperatorRequest["kind"], true> = {
  status: true,
  transfer: true,
  "change members": true,
  address: true,
  enable: true,
  restore: true,
};

export const isOperatorRequest = (request: { readonly kind: string }): request is OperatorRequest =>
  Object.hasOwn(operatorKinds, request.kind);

/** The action that an operator's request asks of the replica. */
const actionOf = (request: Exclude<OperatorRequest, { readonly kind: "status" }>): OperatorAction => {
  if (request.kind === "transfer") return { kind: "transfer", to: request.to };
  if (request.kind === "address") return { kind: "address", member: request.member, address: request.address };
  if (request.kind === "enable") return { kind: "enable", feature: request.feature };
  if (request.kind === "restore") return { kind: "restore", restore: request.restore };
  const { voters, learners, removed } = request;
  return { kind: "change members", change: { voters, learners, removed } };
};

/** The replica that operators' requests are for. */
export interface OperatedReplica {
  readonly requests: Pick<ReplicaPort["requests"], "askStatus" | "operate">;
  /** False with PBFT, where operators can only ask for the status. */
  readonly acceptsOperations: boolean;
  /** The report for the last known status. */
  report(): ReplicaReport;
  /** Emits the last known status again. */
  repeatStatus(): void;
}

interface Pending {
  readonly connection: number;
  /** The id that the operator gave the request. */
  readonly id: number;
}

/** Passes the requests of operators to the replica, and matches its indications with the pending requests. */
export class OperatorRequests {
  readonly #replica: OperatedReplica;
  readonly #respond: (connection: number, answer: OperatorAnswer) => void;
  readonly #statusRequests: Pending[] = [];
  readonly #operations = new Map<number, Pending>();
  #lastOperation = 0;

  constructor(replica: OperatedReplica, respond: (connection: number, answer: OperatorAnswer) => void) {
    this.#replica = replica;
    this.#respond = respond;
  }

  handle(connection: number, request: OperatorRequest): void {
    const pending = { connection, id: request.id };
    if (request.kind === "status") {
      this.#statusRequests.push(pending);
      setTimeout(() => this.#statusRequests.includes(pending) && this.#replica.repeatStatus(), statusMsMax).unref();
      return this.#replica.requests.askStatus();
    }
    if (!this.#replica.acceptsOperations)
      return this.#respond(connection, { kind: "failed", id: request.id, why: notOfferedByPbft, leader: null });
    const operation = ++this.#lastOperation;
    this.#operations.set(operation, pending);
    this.#replica.requests.operate(operation, actionOf(request));
  }

  /** Answers all pending status requests. */
  onStatus(): void {
    if (this.#statusRequests.length === 0) return;
    const report = this.#replica.report();
    for (const { connection, id } of this.#statusRequests.splice(0))
      this.#respond(connection, { kind: "report", id, report });
  }

  onOperated(operation: number, refusal: OperationRefusal | null, leader: NodeId | null): void {
    const pending = this.#operations.get(operation);
    if (pending === undefined) return;
    this.#operations.delete(operation);
    const { connection, id } = pending;
    this.#respond(connection, refusal === null ? { kind: "done", id } : { kind: "failed", id, why: refusal, leader });
  }
}
