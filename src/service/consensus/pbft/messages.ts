import {
  anything,
  fieldsOf,
  kindsOf,
  listOf,
  type NodeId,
  type Shape,
  type Signed,
  signedOf,
  wholeNumber,
} from "../../../model/index.ts";

/**
 * A client's request. Each client's timestamps increase, so that replicas can recognize a retry and execute a request
 * only once. A timestamp must not exceed the sequence number under which the request is executed. This bound lets
 * replicas forget old clients without executing their requests again.
 */
export interface Request<Operation> {
  readonly client: NodeId;
  readonly timestamp: number;
  readonly operation: Operation;
}

/** The requests that get one sequence number. An empty batch fills a gap after a view change. */
export type Batch<Operation> = readonly Signed<Request<Operation>>[];

/**
 * The assignment of a sequence number to a batch in a view. The primary signs it as a pre-prepare, a backup as a
 * prepare.
 */
export interface Order {
  readonly phase: "pre-prepare" | "prepare";
  readonly view: number;
  readonly sequence: number;
  readonly digest: string;
}

/** The digest of the state after the batch with this sequence number. */
export interface Checkpoint {
  readonly sequence: number;
  readonly digest: string;
}

/**
 * Proof that a batch is prepared: the primary's order and 2f matching prepares. In one view, at most one batch for each
 * sequence number can have such a proof.
 */
export interface PreparedCertificate {
  readonly order: Signed<Order>;
  readonly prepares: readonly Signed<Order>[];
}

/** A request for a new view. It lists the batches that earlier views may have committed. */
export interface ViewChange {
  readonly view: number;
  /** The last stable checkpoint, with 2f + 1 signatures; none for the initial state. */
  readonly stable: Checkpoint;
  readonly proof: readonly Signed<Checkpoint>[];
  readonly prepared: readonly PreparedCertificate[];
}

/** Starts a view: a quorum of view changes, and the orders that follow from their certificates. */
export interface NewView {
  readonly view: number;
  readonly changes: readonly Signed<ViewChange>[];
  readonly orders: readonly Signed<Order>[];
}

/** A replica's progress report. The other replicas resend the messages that it lacks. */
export interface Progress {
  readonly view: number;
  readonly isInView: boolean;
  /** The last stable checkpoint. */
  readonly stable: number;
  /** The last sequence number that was executed. */
  readonly executed: number;
}

/** A message between replicas. */
export type ReplicaMessage<Operation, Snapshot = unknown> =
  /** A backup passes on a request that it has verified. */
  | { readonly kind: "request"; readonly request: Signed<Request<Operation>> }
  | { readonly kind: "pre-prepare"; readonly order: Signed<Order>; readonly batch: Batch<Operation> }
  | { readonly kind: "prepare"; readonly order: Signed<Order> }
  | { readonly kind: "commit"; readonly view: number; readonly sequence: number; readonly digest: string }
  /** The replica has executed this batch: it is committed. */
  | { readonly kind: "executed"; readonly sequence: number; readonly digest: string }
  | { readonly kind: "checkpoint"; readonly checkpoint: Signed<Checkpoint> }
  | { readonly kind: "view-change"; readonly change: Signed<ViewChange> }
  | { readonly kind: "new-view"; readonly newView: Signed<NewView> }
  | { readonly kind: "fetch-batch"; readonly sequence: number; readonly digest: string }
  | { readonly kind: "batch"; readonly sequence: number; readonly batch: Batch<Operation> }
  | { readonly kind: "fetch-state"; readonly sequence: number }
  | { readonly kind: "state"; readonly sequence: number; readonly snapshot: Snapshot }
  | { readonly kind: "progress"; readonly progress: Progress };

/** A client's greeting to one replica, before its first request and after a long pause. */
export interface Hello {
  readonly client: NodeId;
  readonly to: NodeId;
}

/** The outcome of a request. */
export type Outcome<Result> =
  | { readonly kind: "result"; readonly result: Result }
  /** The replicas have dropped this client or the result. They may have executed the request. */
  | { readonly kind: "forgotten" }
  /** The timestamp is above the sequence number: the cluster was restored from a backup. */
  | { readonly kind: "ahead" };

/** A replica's answer to a request. */
export interface Reply<Result> {
  readonly client: NodeId;
  readonly view: number;
  readonly timestamp: number;
  readonly outcome: Outcome<Result>;
}

/** A message between a client and a replica. */
export type ClientMessage<Operation, Result> =
  | { readonly kind: "hello"; readonly hello: Signed<Hello> }
  /** The replica has executed up to this sequence number. */
  | { readonly kind: "welcome"; readonly sequence: number }
  | { readonly kind: "request"; readonly request: Signed<Request<Operation>> }
  | { readonly kind: "reply"; readonly reply: Signed<Reply<Result>> };

const isRequest = signedOf(
  fieldsOf<Request<unknown>>({ client: wholeNumber, timestamp: wholeNumber, operation: anything }),
);
const isPhase: Shape = (value) => value === "pre-prepare" || value === "prepare";
const isText: Shape = (value) => typeof value === "string";
const isFlag: Shape = (value) => typeof value === "boolean";
const isOrder = signedOf(fieldsOf<Order>({ phase: isPhase, view: wholeNumber, sequence: wholeNumber, digest: isText }));
const checkpoint = fieldsOf<Checkpoint>({ sequence: wholeNumber, digest: isText });
const isCertificate = fieldsOf<PreparedCertificate>({ order: isOrder, prepares: listOf(isOrder) });
const isViewChange = signedOf(
  fieldsOf<ViewChange>({
    view: wholeNumber,
    stable: checkpoint,
    proof: listOf(signedOf(checkpoint)),
    prepared: listOf(isCertificate),
  }),
);
const isNewView = signedOf(
  fieldsOf<NewView>({ view: wholeNumber, changes: listOf(isViewChange), orders: listOf(isOrder) }),
);
const isProgress = fieldsOf<Progress>({
  view: wholeNumber,
  isInView: isFlag,
  stable: wholeNumber,
  executed: wholeNumber,
});
const isOutcome = kindsOf<Outcome<unknown>>({ result: { result: anything }, forgotten: {}, ahead: {} });
const isReply = signedOf(
  fieldsOf<Reply<unknown>>({ client: wholeNumber, view: wholeNumber, timestamp: wholeNumber, outcome: isOutcome }),
);

/** Whether a value is a well-formed message between replicas. A faulty replica may send anything. */
export const isReplicaMessage: Shape = kindsOf<ReplicaMessage<unknown>>({
  request: { request: isRequest },
  "pre-prepare": { order: isOrder, batch: listOf(isRequest) },
  prepare: { order: isOrder },
  commit: { view: wholeNumber, sequence: wholeNumber, digest: isText },
  executed: { sequence: wholeNumber, digest: isText },
  checkpoint: { checkpoint: signedOf(checkpoint) },
  "view-change": { change: isViewChange },
  "new-view": { newView: isNewView },
  "fetch-batch": { sequence: wholeNumber, digest: isText },
  batch: { sequence: wholeNumber, batch: listOf(isRequest) },
  "fetch-state": { sequence: wholeNumber },
  state: { sequence: wholeNumber, snapshot: anything },
  progress: { progress: isProgress },
});

/** Whether a value is a well-formed message between a client and a replica. */
export const isClientMessage: Shape = kindsOf<ClientMessage<unknown, unknown>>({
  hello: { hello: signedOf(fieldsOf<Hello>({ client: wholeNumber, to: wholeNumber })) },
  welcome: { sequence: wholeNumber },
  request: { request: isRequest },
  reply: { reply: isReply },
});
