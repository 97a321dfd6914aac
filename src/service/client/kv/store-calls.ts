import { setTimeout as sleep } from "node:timers/promises";
import { onAbort } from "../../host/abort-actions.ts";
import { isAccessRefusal } from "../../replication/access-control.ts";
import { type Consistency, coordinationFeature } from "../../replication/index.ts";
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
import { refusalText } from "../connection/refusal-text.ts";
import { CommandError, OperatorError, QueryError } from "../service-errors.ts";
import { KeyValueError, replyOf, UnsupportedError } from "./store-errors.ts";

/** The calls of a connection to the store. */
export type RawCalls = CheckedCalls<StoreCommand, StoreAnswer, StoreQuery, StoreResult>;

/** Executes an operation. @throws CommandError, KeyValueError. */
export type Perform = (
  request: KeyValueOperation,
  signal: AbortSignal | undefined,
) => Promise<Extract<KeyValueAnswer, { kind: "done" }>>;

/**
 * Enabling the feature is retried, because in a cluster that is starting, the leader may not have seen every member
 * yet.
 */
const enableAttemptsMax = 10;
const enablePauseMs = 150;

/**
 * Converts the failure of a read into the failure of the command that had to wait for that read. The command was not
 * sent.
 */
export const failCommand = (error: unknown): never => {
  throw error instanceof QueryError ? new CommandError(error.why, "no") : error;
};

/**
 * Calls that need leases or the store's history, together called "the feature" below. The first such call enables the
 * feature for the cluster, which then can't run release 0.1.0.
 */
export class StoreCalls {
  readonly raw: RawCalls;
  #isEnabled = false;
  #enabling: Promise<void> | null = null;

  constructor(raw: RawCalls) {
    this.raw = raw;
  }

  /** Waits until the feature is enabled, or the signal is aborted. @throws UnsupportedError, QueryError, OperatorError. */
  async enabled(signal: AbortSignal | undefined): Promise<void> {
    if (!this.#isEnabled) await this.#confirm(signal);
  }

  /** Asks the cluster again whether the feature is enabled, since a new cluster may have replaced the earlier one. */
  async #confirm(signal: AbortSignal | undefined): Promise<void> {
    if (signal?.aborted === true) return;
    this.#enabling ??= this.#enable().finally(() => {
      this.#enabling = null;
    });
    await new Promise<void>((resolve, reject) => {
      this.#enabling!.then(resolve, reject).finally(signal && onAbort(signal, resolve));
    });
  }

  /** Executes a command that needs the feature. */
  async execute(command: StoreCommand, signal: AbortSignal | undefined): Promise<StoreAnswer> {
    // Once the feature is enabled, nothing is awaited here, so that commands keep their order.
    if (!this.#isEnabled) await this.#confirm(signal).catch(failCommand);
    const answer = await this.raw.execute(command, signal);
    if (answer?.kind !== "refused" || answer.why !== "malformed") return answer;
    await this.#confirm(signal).catch(failCommand);
    return this.raw.execute(command, signal);
  }

  /** Runs a query that needs the feature. */
  query(query: StoreQuery, consistency: Consistency, signal: AbortSignal | undefined): Promise<StoreResult> {
    return this.#read(() => this.raw.query(query, consistency, signal), signal);
  }

  /** Follows a query that needs the feature. */
  follow(query: StoreQuery, signal: AbortSignal, follower: Follower<StoreResult>): Promise<StoreResult> {
    return this.#read(() => this.raw.follow(query, signal, follower), signal);
  }

  async #read(read: () => Promise<StoreResult>, signal: AbortSignal | undefined): Promise<StoreResult> {
    if (!this.#isEnabled) await this.#confirm(signal);
    const result = await read();
    if (result?.kind !== "refused") return result;
    // This refusal says that the store has no history, which may mean that the feature is not enabled.
    if (result.oldest === result.revision + 1) await this.#confirm(signal).catch(() => undefined);
    if (result.why !== "malformed") return result;
    await this.#confirm(signal);
    return read();
  }

  /** Executes an operation, which may or may not need the feature. */
  readonly perform: Perform = async (request, signal) =>
    replyOf("done", await (needsCoordination(request) ? this : this.raw).execute(request, signal));

  async #enable(): Promise<void> {
    const { lead, query } = this.raw;
    if (lead === null) throw new UnsupportedError("this cluster uses PBFT, and they need Raft");
    let failure = new OperatorError("no leader", "the leader changed repeatedly: try again");
    for (let attempt = 0; attempt < enableAttemptsMax; attempt++) {
      // Probe with a lease id that never exists. A store with the feature answers "lease ended", and any other store
      // "malformed".
      const { why } = replyOf("refused", await query({ kind: "lease", lease: 0 }, "linearizable", undefined));
      this.#isEnabled = why === "lease ended";
      if (this.#isEnabled) return;
      if (isAccessRefusal(why)) throw new KeyValueError(why);
      try {
        await lead({ kind: "enable", feature: coordinationFeature });
      } catch (error) {
        if (!(error instanceof OperatorError)) throw error;
        failure = error;
        await sleep(enablePauseMs);
      }
    }
    throw failure.why === "unsupported" ? new UnsupportedError(refusalText(failure.why)) : failure;
  }
}
