/*
 * The queue behind a lock or an election. Its keys have the layout of Go's `concurrency` package, so clients that use
 * that package can share the queue. Each lease has the key NAME/LEASE, with the lease's id in hexadecimal. The key with
 * the lowest create revision belongs to the holder.
 */
import type Long from "long";
import { bytesOf } from "../../../../client/kv/latin1-bytes.ts";
import type {
  EtcdAnswer,
  EtcdEvent,
  EtcdKeyValue,
  EtcdOperation,
  EtcdResponse,
  EtcdResult,
  EtcdTransaction,
  LeaseId,
} from "../../../../store/etcd/etcd-types.ts";
import type { Keys } from "../../../../store/kv/key-value-types.ts";
import type { Backend } from "../backend/backend.ts";
import { LocalFeed, type Subscription } from "../backend/local-feed.ts";
import type { Call } from "../call.ts";
import { idOf } from "../schema/integers.ts";
import {
  accepted,
  canceled,
  codes,
  Status,
  statusOf,
  statusOfRefusal,
  tooManyRequests,
  withoutRetry,
} from "../statuses.ts";

/** A place in a queue. The create revision distinguishes the key from a later key with the same name. */
export interface Place {
  readonly key: string;
  readonly createRevision: number;
}

/** The result of a transaction on a queue. */
interface Outcome {
  readonly revision: number;
  readonly succeeded: boolean;
  readonly responses: readonly EtcdResponse[];
}

/** The time to live that etcd gives a request without a lease. */
const ttlMsDefault = 60_000;

const sessionExpired = new Status(codes.unknown, "mutex: session is expired");

/**
 * Returns a reply of the store, or throws its refusal with the code `Unknown`. That matches etcd, whose lock and
 * election services are clients of its own store: the store's errors keep their text there, but lose their code.
 */
export const checked = <Reply extends EtcdAnswer | EtcdResult>(reply: Reply): Reply => {
  if (reply.kind === "refused") throw new Status(codes.unknown, statusOfRefusal(reply).message);
  return reply;
};

const outcomeOf = (reply: EtcdAnswer | EtcdResult): Outcome => {
  const { revision, response } = accepted("done", checked(reply));
  return { revision, ...accepted("transaction", response) };
};

const entryIn = (response: EtcdResponse | undefined): EtcdKeyValue | undefined =>
  accepted("range", response!).entries[0];

const ifCreatedAt = ({ key, createRevision }: Place, operation: EtcdOperation): EtcdTransaction => ({
  kind: "transaction",
  compare: [{ key, target: "create", relation: "=", value: createRevision }],
  success: [operation],
  failure: [],
});

/** One queue, as one call sees it. */
export class LockQueue {
  readonly keys: Keys;
  readonly #backend: Backend;
  readonly #call: Call;
  #feed: LocalFeed | undefined;

  constructor(backend: Backend, call: Call, name: Uint8Array) {
    this.#backend = backend;
    this.#call = call;
    this.keys = { key: `${bytesOf(name)}/`, end: `${bytesOf(name)}0` };
  }

  get feed(): LocalFeed {
    this.#feed ??= new LocalFeed(this.#backend.feedHandlerFor(this.#call), this.#backend.feedRoom, this.#call);
    return this.#feed;
  }

  /**
   * Joins the queue, unless the lease is already in it, and waits until no key is ahead. If the wait fails or is
   * canceled, the key is removed from the queue. Without a `value`, an existing key keeps its value.
   */
  async acquire(
    given: Long,
    value?: Uint8Array,
  ): Promise<Place & { readonly lease: LeaseId; readonly revision: number }> {
    const lease = given.isZero() ? await this.#grant() : idOf(given);
    const key = `${this.keys.key}${BigInt(lease).toString(16)}`;
    const put = { kind: "put", key, value: value === undefined ? "" : bytesOf(value), lease } as const;
    const { revision, succeeded, responses } = await this.#execute({
      ...ifCreatedAt({ key, createRevision: 0 }, put),
      failure: [{ kind: "range", key }],
    });
    const existing = succeeded ? undefined : entryIn(responses[0]);
    const place = { key, createRevision: existing?.createRevision ?? revision };
    // A lease that held the lock before this call keeps it, even if the call fails.
    let mayLeave = succeeded;
    try {
      if (value !== undefined && existing !== undefined && existing.value !== put.value)
        await this.ifPresent(place, put);
      for (;;) {
        const { revision, ahead } = await this.#lookAhead(place);
        mayLeave ||= ahead !== undefined;
        if (this.#call.isOver) throw canceled;
        if (ahead === undefined) return { ...place, lease, revision };
        await this.follow([{ key: ahead.key }, { key }], revision, ({ entry }) => entry === null);
      }
    } catch (error) {
      // If the removal fails too, the key is deleted when its lease ends.
      if (mayLeave) await this.#leave(place).catch(() => undefined);
      // The call has already written, so the client must not retry it, whatever the code of the failed read suggests.
      throw withoutRetry(statusOf(error));
    }
  }

  /** Runs an operation if the place is still in the queue. */
  ifPresent(place: Place, operation: EtcdOperation): Promise<Outcome> {
    return this.#execute(ifCreatedAt(place, operation));
  }

  async holder(): Promise<{ readonly revision: number; readonly entry: EtcdKeyValue | undefined }> {
    const sort = { by: "create", descending: false } as const;
    const { revision, responses } = await this.#read([{ kind: "range", ...this.keys, sort, limit: 1 }]);
    return { revision, entry: entryIn(responses[0]) };
  }

  /**
   * Passes the events after a revision to `isLast`, until it returns true. Also resolves if the events were compacted,
   * so the caller must read the queue again.
   */
  async follow(ranges: readonly Keys[], after: number, isLast: (event: EtcdEvent) => boolean): Promise<void> {
    const { feed } = this;
    let subscriptions: readonly Subscription[] = [];
    let withdraw!: () => void;
    const wasOpenEnded = this.#call.isOpenEnded;
    await new Promise<void>((resolve, reject) => {
      this.#call.isOpenEnded = true;
      withdraw = this.#call.onEnd(() => reject(canceled));
      let isOver = false;
      subscriptions = ranges.map((keys) =>
        feed.subscribe(
          { dialect: "etcd", kind: "changes", keys, after },
          {
            onStart: () => undefined,
            onOverloaded: () => reject(tooManyRequests),
            onEvents: (events) => {
              isOver ||= events.some(isLast);
              if (isOver) resolve();
              return undefined;
            },
            onRefused: (refusal) => (refusal.why === "compacted" ? resolve() : reject(statusOfRefusal(refusal))),
          },
        ),
      );
    }).finally(() => {
      withdraw();
      this.#call.isOpenEnded = wasOpenEnded;
      for (const subscription of subscriptions) feed.unsubscribe(subscription);
    });
  }

  /** The key just ahead of a place. @throws Status if the place is gone, as it is when its lease has ended. */
  async #lookAhead(place: Place): Promise<{ readonly revision: number; readonly ahead: EtcdKeyValue | undefined }> {
    const sort = { by: "create", descending: true } as const;
    const createRevisionMax = place.createRevision - 1;
    const { revision, responses } = await this.#read([
      { kind: "range", key: place.key, keysOnly: true },
      { kind: "range", ...this.keys, keysOnly: true, sort, createRevisionMax, limit: 1 },
    ]);
    if (entryIn(responses[0])?.createRevision !== place.createRevision) throw sessionExpired;
    return { revision, ahead: entryIn(responses[1]) };
  }

  /** Removes a place from the queue. The command is not tied to the call, because the end of the call would drop it. */
  async #leave(place: Place): Promise<void> {
    const transaction = ifCreatedAt(place, { kind: "delete", key: place.key });
    await this.#backend.execute({ dialect: "etcd", ...transaction }, { caller: this.#call.caller });
  }

  async #grant(): Promise<LeaseId> {
    const command = { dialect: "etcd", kind: "grant", ttlMs: ttlMsDefault, lease: 0 } as const;
    return accepted("lease", checked(await this.#backend.execute(command, this.#call))).lease;
  }

  async #execute(transaction: EtcdTransaction): Promise<Outcome> {
    return outcomeOf(await this.#backend.execute({ dialect: "etcd", ...transaction }, this.#call));
  }

  async #read(success: readonly EtcdOperation[]): Promise<Outcome> {
    const query = { dialect: "etcd", kind: "transaction", compare: [], success, failure: [] } as const;
    return outcomeOf(await this.#backend.query(query, "linearizable", this.#call));
  }
}
