import type { Consistency } from "../../replication/index.ts";
import type {
  KeyValueAnswer,
  KeyValueOperation,
  StoreAnswer,
  StoreCommand,
  StoreQuery,
  StoreResult,
} from "../../store/index.ts";
import { needsCoordination } from "../../store/kv/command-shape.ts";
import type { CheckedCalls, Follower } from "../connection/checked-calls.ts";
import { CommandError, QueryError } from "../service-errors.ts";
import { replyOf, UnsupportedError } from "./store-errors.ts";

/** The calls of a connection to the store. */
export type RawCalls = CheckedCalls<StoreCommand, StoreAnswer, StoreQuery, StoreResult>;

/** Executes an operation. @throws CommandError, KeyValueError. */
export type Perform = (
  request: KeyValueOperation,
  signal: AbortSignal | undefined,
) => Promise<Extract<KeyValueAnswer, { kind: "done" }>>;

/**
 * Converts the failure of a read into the failure of the command that had to wait for that read. The command was not
 * sent.
 */
export const failCommand = (error: unknown): never => {
  throw error instanceof QueryError ? new CommandError(error.why, "no") : error;
};

/** Calls that need leases or the store's history. On PBFT, which has neither, they reject with `UnsupportedError`. */
export class StoreCalls {
  readonly raw: RawCalls;

  constructor(raw: RawCalls) {
    this.raw = raw;
  }

  async execute(command: StoreCommand, signal: AbortSignal | undefined): Promise<StoreAnswer> {
    return this.#raft().execute(command, signal);
  }

  async query(query: StoreQuery, consistency: Consistency, signal: AbortSignal | undefined): Promise<StoreResult> {
    return this.#raft().query(query, consistency, signal);
  }

  async follow(query: StoreQuery, signal: AbortSignal, follower: Follower<StoreResult>): Promise<StoreResult> {
    return this.#raft().follow(query, signal, follower);
  }

  /** Executes an operation, which may or may not need leases or the history. */
  readonly perform: Perform = async (request, signal) =>
    replyOf("done", await (needsCoordination(request) ? this : this.raw).execute(request, signal));

  #raft(): RawCalls {
    if (this.raw.lead === null) throw new UnsupportedError("this cluster uses PBFT, and they need Raft");
    return this.raw;
  }
}
