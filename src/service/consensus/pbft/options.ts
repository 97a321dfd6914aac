import type { NodeId, Signed } from "../../../model/index.ts";
import type { Application } from "./state.ts";

/** Options of a replica. */
export interface PbftOptions<State, Operation, Result> {
  readonly application: Application<State, Operation, Result>;
  /** The replicas; primaries take turns in this order. */
  readonly replicas: readonly NodeId[];
  /** Milliseconds that a request may wait before a backup suspects the primary. */
  readonly requestTimeoutMs?: number;
  /** Milliseconds between two progress reports. The other replicas answer a report by resending lost messages. */
  readonly progressMs?: number;
  /** Sequence numbers between two checkpoints. */
  readonly checkpointEvery?: number;
  /** Maximum batches that the primary has ordered and not yet executed. */
  readonly pipelineMax?: number;
  /**
   * Milliseconds that the primary waits for the next batch to grow as large as the last one. The default is 0. Waiting
   * can raise throughput: clients that got their results together send their next requests together, and a batch costs
   * the same number of messages whatever its size.
   */
  readonly gatherMs?: number;
  /** Maximum clients with a cached reply, and with a waiting request. It must be the same at all replicas. */
  readonly clientsMax?: number;
  /** Maximum size of a batch with more than one request, as measured by `sizeOf`. */
  readonly batchSizeMax?: number;
  /** The size of an operation; 1 by default. */
  readonly sizeOf?: (operation: Operation) => number;
  /** Whether a result is cached for retries. By default all are. It must be the same at all replicas. */
  readonly isKept?: (result: Result) => boolean;
  /**
   * Computes the digest of a value. The default suffices for simulations, where no attacker looks for collisions. On a
   * network it must be a cryptographic hash.
   */
  readonly digestOf?: (value: unknown) => string;
  /**
   * Whether the proof of a request is a signature, which all replicas can verify. The default says yes. Message
   * authentication codes are not transferable: a faulty client can send codes that only some replicas accept.
   */
  readonly isTransferable?: (request: Signed<unknown>) => boolean;
}

/** Options of a client. */
export interface PbftClientOptions {
  readonly replicas: readonly NodeId[];
  /** Milliseconds until the client retries. It sends the retry to all replicas. */
  readonly retryMs?: number;
}
