import {
  coordinationLimits,
  type KeyValueRefusal,
  type KeyValueRefused,
  keyValueLimits,
  type StoreAnswer,
  type StoreResult,
} from "../../store/index.ts";
import { depthMax } from "../../store/kv/command-shape.ts";
import { ConfigurationError } from "../../wire/configuration-error.ts";
import { accessRefusalTexts } from "../connection/refusal-text.ts";

const refusalTexts: { readonly [K in KeyValueRefusal]: string } = {
  ...accessRefusalTexts,
  malformed: `the request is malformed, or nests transactions more than ${depthMax} deep`,
  "empty key": "the key is empty",
  "key too large": `the key is too large: the limit is ${keyValueLimits.keyBytesMax} bytes by default`,
  "value too large": `the value is too large: the limit is ${keyValueLimits.valueBytesMax} bytes by default, so split it`,
  "too many operations": `the transaction has too many operations: split it into parts of at most ${keyValueLimits.operationsMax}`,
  "too large": "a command may read at most 16 MiB: select fewer keys, or read them outside a transaction",
  "duplicate key": "the transaction writes a key twice: keep only the last write",
  "lease ended": "the lease has expired or was revoked: take a new one",
  "too many leases": `the store has too many leases, by default ${coordinationLimits.leasesMax}: revoke some, or let keys share one`,
  compacted: "the revision is compacted: read the current keys",
  "future revision": "the store has not reached that revision: use one that a read or write has returned",
  "no space":
    "the store is full: delete something, and compact the history if retention is off; or raise its quota (quotaBytes) or, if only new keys are refused, the memory of its replicas",
};

export const refusedText = (why: KeyValueRefusal): string => `refused: ${refusalTexts[why]}`;

/** The store rejected a command or query. Nothing was changed. */
export class KeyValueError extends Error {
  override readonly name: string = "KeyValueError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "KEY_VALUE" = "KEY_VALUE";
  readonly why: KeyValueRefusal;

  constructor(why: KeyValueRefusal) {
    super(`${refusedText(why)}. Nothing was changed.`);
    this.why = why;
  }
}

/** A read, watch or compaction needs a revision that the store no longer has. */
export class CompactedError extends Error {
  override readonly name: string = "CompactedError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "COMPACTED" = "COMPACTED";
  /** The oldest revision that is still available. */
  readonly oldestRevision: number;

  constructor(oldestRevision: number) {
    super(
      `the revisions before ${oldestRevision} are already compacted, or the cluster was restored. Read the current keys, and continue from the revision of that read.`,
    );
    this.oldestRevision = oldestRevision;
  }
}

/** A lease is no longer held. */
export class LeaseLostError extends Error {
  override readonly name: string = "LeaseLostError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "LEASE_LOST" = "LEASE_LOST";

  constructor(why: string) {
    super(`the lease is not held: ${why}. Take a new lease, and put its keys again.`);
  }
}

/** A lock or leadership is no longer held. A write that fails with this error changed nothing. */
export class LockLostError extends Error {
  override readonly name: string = "LockLostError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "LOCK_LOST" = "LOCK_LOST";

  constructor(name: string, why: string) {
    super(`the lock ${JSON.stringify(name)} is not held: ${why}. Stop the work that it protects, or acquire it again.`);
  }
}

/** The cluster does not offer watches, leases, locks and old revisions. */
export class UnsupportedError extends Error {
  override readonly name: string = "UnsupportedError";
  /** Identifies this class where `instanceof` does not work, as for errors from a worker. */
  readonly code: "UNSUPPORTED" = "UNSUPPORTED";

  constructor(why: string) {
    super(`watches, leases, locks and old revisions are not available: ${why}.`);
  }
}

/** The error for a refusal. */
export const errorOf = ({ why, oldest }: KeyValueRefused): Error =>
  oldest === undefined ? new KeyValueError(why) : new CompactedError(oldest);

/** A reply of the expected kind. @throws KeyValueError, CompactedError, ConfigurationError. */
export const replyOf = <Reply extends StoreAnswer | StoreResult, Kind extends Reply["kind"]>(
  kind: Kind,
  reply: Reply,
): Extract<Reply, { kind: Kind }> => {
  // A custom state machine may return anything, and may have executed the command as one of its own.
  if (reply?.kind === kind) return reply as Extract<Reply, { kind: Kind }>;
  if (reply?.kind === "refused") throw errorOf(reply);
  throw new ConfigurationError(
    "this cluster runs a custom state machine, not the key-value store: call it from a program, with " +
      "connect(service, options)",
  );
};
