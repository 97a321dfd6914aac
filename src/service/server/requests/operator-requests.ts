import type { NodeId } from "../../../model/index.ts";
import { oldestRelease } from "../../host/transport/upgrade-window.ts";
import type { OperationRefusal, OperatorAction, Principal } from "../../replication/index.ts";
import { showsStandstill } from "../../replication/replica/standstill.ts";
import type { OperatorAnswer, OperatorRequest, ReplicaReport } from "../../wire/client-protocol.ts";
import { notOfferedByPbft } from "../../wire/pbft/limits.ts";
import type { RequestLog, Sender } from "../log/request-log.ts";
import type { ReplicaPort } from "../replica/waiting-replica.ts";
import type { AccessQuestions } from "./access-questions.ts";
import { type RightsGate, showsAccessControl } from "./rights-gate.ts";

/** If the disk delays a new status for longer than this, the operator gets the last known status. */
const statusMsMax = 500;
/**
 * Pending requests are given up after this time. A leader with a stalled disk is replaced, but its answers would still
 * wait for that disk.
 */
const stalledMsMax = 3_000;
const stallCheckMs = 500;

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
  readonly hasTls: boolean;
  /** False once the replica stops. */
  readonly isRunning: boolean;
  /** The report for the last known status. */
  report(): ReplicaReport;
  /** Emits the last known status again. */
  repeatStatus(): void;
}

interface Pending {
  readonly connection: number;
  /** The id that the operator gave the request. */
  readonly id: number;
  /** Undefined if the state machine has no access control. */
  readonly principal: Principal | undefined;
}

interface PendingOperation extends Pending {
  readonly action: OperatorAction;
  readonly sender: Sender;
}

const clientTooOld = `this client is of a release before ${oldestRelease}: upgrade it`;

const mayOperate = { kind: "may", act: "operate" } as const;

/** Passes the requests of operators to the replica, and matches its indications with the pending requests. */
export class OperatorRequests {
  readonly #replica: OperatedReplica;
  readonly #questions: AccessQuestions;
  readonly #gate: RightsGate;
  readonly #respond: (connection: number, answer: OperatorAnswer) => void;
  readonly #log: Pick<RequestLog, "onOperated">;
  readonly #statusRequests: Pending[] = [];
  readonly #operations = new Map<number, PendingOperation>();
  #lastOperation = 0;
  #backupVerifiedSeconds = 0;

  constructor(
    replica: OperatedReplica,
    questions: AccessQuestions,
    gate: RightsGate,
    respond: (connection: number, answer: OperatorAnswer) => void,
    log: Pick<RequestLog, "onOperated">,
  ) {
    this.#log = log;
    this.#replica = replica;
    this.#questions = questions;
    this.#gate = gate;
    this.#respond = respond;
  }

  /** When an operator last reported a backup, in seconds since 1970; 0 if none has. */
  get backupVerifiedSeconds(): number {
    return this.#backupVerifiedSeconds;
  }

  /** `sender` is for the log. It has a principal even if the state machine has no access control. */
  handle(connection: number, request: OperatorRequest, principal: Principal | undefined, sender: Sender): void {
    const pending = { connection, id: request.id, principal };
    if (request.kind === "status") {
      if (request.hasBackup === true) void this.#noteBackup(principal);
      this.#statusRequests.push(pending);
      setTimeout(() => this.#statusRequests.includes(pending) && this.#replica.repeatStatus(), statusMsMax).unref();
      return this.#replica.requests.askStatus();
    }
    if (!this.#replica.acceptsOperations)
      return this.#respond(connection, { kind: "failed", id: request.id, why: notOfferedByPbft, leader: null });
    // Such a client would take an unknown outcome for a request without effect.
    if (request.acceptsUnknown !== true) {
      this.#log.onOperated(actionOf(request), clientTooOld, sender);
      return this.#respond(connection, { kind: "failed", id: request.id, why: clientTooOld, leader: null });
    }
    if (principal === undefined) return this.#operate(pending, request, sender);
    void this.#questions.ask(mayOperate, principal, "linearizable").then((result) => {
      if (result?.kind === "access") return this.#operate(pending, request, sender);
      if (result !== null) this.#log.onOperated(actionOf(request), result.why, sender);
      // If this replica gets no read index, it is not the leader, or is about to step down.
      this.#respond(connection, { kind: "failed", id: request.id, why: result?.why ?? "not leader", leader: null });
    });
  }

  /** Answers all pending status requests. */
  onStatus(): void {
    if (this.#statusRequests.length === 0) return;
    const report = this.#replica.report();
    const mayBeGuarded = this.#gate.awaitsChanges || (this.#replica.hasTls && showsStandstill(report));
    const isGuarded = showsAccessControl(report) || mayBeGuarded;
    for (const { connection, id, principal } of this.#statusRequests.splice(0))
      if (!isGuarded || principal === undefined) this.#respond(connection, { kind: "report", id, report });
      else
        void this.#shown(report, principal).then((shown) =>
          this.#respond(connection, { kind: "report", id, report: shown }),
        );
  }

  onOperated(operation: number, refusal: OperationRefusal | null, leader: NodeId | null): void {
    const pending = this.#operations.get(operation);
    if (pending === undefined) return;
    this.#operations.delete(operation);
    const { connection, id, action, sender } = pending;
    this.#log.onOperated(action, refusal, sender);
    this.#respond(connection, refusal === null ? { kind: "done", id } : { kind: "failed", id, why: refusal, leader });
  }

  #operate(pending: Pending, request: Exclude<OperatorRequest, { readonly kind: "status" }>, sender: Sender): void {
    const operation = ++this.#lastOperation;
    const action = actionOf(request);
    this.#operations.set(operation, { ...pending, action, sender });
    this.#watchDisk(operation);
    this.#replica.requests.operate(operation, action);
  }

  /** Only a client that may save a snapshot can silence the alert for a missing backup. */
  async #noteBackup(principal: Principal | undefined): Promise<void> {
    if (
      principal === undefined ||
      (await this.#questions.ask(mayOperate, principal, "serializable"))?.kind === "access"
    )
      this.#backupVerifiedSeconds = Math.floor(Date.now() / 1_000);
  }

  #watchDisk(operation: number): void {
    setTimeout(() => {
      if (!this.#operations.has(operation) || !this.#replica.isRunning) return;
      if (this.#replica.report().syncPendingMs < stalledMsMax) this.#watchDisk(operation);
      else this.onOperated(operation, "outcome unknown", null);
    }, stallCheckMs).unref();
  }

  /**
   * The status as a principal may see it. Every client needs the status to find the members, but only operators get the
   * hash of the state, with which a client could test guesses of values.
   */
  async #shown(report: ReplicaReport, principal: Principal): Promise<ReplicaReport> {
    const result = await this.#questions.ask(mayOperate, principal, "serializable", statusMsMax / 2);
    return result?.kind === "access" ? report : { ...report, stateHash: null, start: "" };
  }
}
