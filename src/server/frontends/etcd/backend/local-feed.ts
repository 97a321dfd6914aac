import type { EtcdEvent, EtcdQuery, EtcdRefused, EtcdResult } from "../../../../store/etcd/etcd-types.ts";
import type { FrontEndHandler, LocalConnection, ReplicaResponse } from "../../../requests/request-handler.ts";
import type { Call } from "../call.ts";
import type { Output } from "../service.ts";

export type ChangesQuery = Extract<EtcdQuery, { readonly kind: "changes" }>;

/** Receives the changes of one query. It is called within a step of the replica, and must not throw. */
export interface Subscriber {
  /** Called first, with the store's revision, unless the query is refused at once. */
  onStart(revision: number): void;
  /** Complete revisions, up to `until`. */
  onEvents(events: readonly EtcdEvent[], until: number): void;
  /** Nothing follows. */
  onRefused(refusal: EtcdRefused): void;
}

interface Subscription {
  readonly subscriber: Subscriber;
  /** Where to continue. */
  after: number | "now";
  skip: number;
  readonly query: ChangesQuery;
  hasStarted: boolean;
  /** The first events of a revision that comes in several results. */
  incomplete: EtcdEvent[];
  incompleteBytes: number;
}

type Hold = "full" | "paused";

const resendMs = 200;

/** About the memory of an event, and at least its size on the wire. */
export const bytesOfEvent = ({ key, entry, previous }: EtcdEvent): number =>
  128 + 2 * key.length + (entry?.value.length ?? 0) + (previous?.value.length ?? 0);

/**
 * The changes that one call follows at this replica. The replica keeps only their positions while the call does not keep
 * up, and reads the events from the history afterwards. It ends with the call.
 */
export class LocalFeed {
  readonly #handler: FrontEndHandler;
  readonly #call: Call;
  readonly #connection: LocalConnection;
  readonly #onProgress: (revision: number, isCurrent: (id: number) => boolean) => void;
  readonly #subscriptions = new Map<number, Subscription>();
  /** The subscriptions that the replica does not follow yet. */
  readonly #asking = new Set<number>();
  #timer: NodeJS.Timeout | undefined;
  #lastId = 0;
  readonly #holds = new Set<Hold>();
  #pauseMs = 0;
  #awaitsProgress = false;

  /** `onProgress` reports that the current subscriptions have had all events up to a revision. */
  constructor(
    handler: FrontEndHandler,
    call: Call,
    onProgress: (revision: number, isCurrent: (id: number) => boolean) => void = () => undefined,
  ) {
    this.#handler = handler;
    this.#call = call;
    this.#onProgress = onProgress;
    this.#connection = handler.open(call.caller, (response) => this.#onResponse(response));
    call.onEnd(() => {
      clearTimeout(this.#timer);
      this.#subscriptions.clear();
      this.#asking.clear();
      handler.close(this.#connection);
    });
  }

  /** Returns an id. The start is linearizable, so it waits while there is no leader. */
  subscribe(query: ChangesQuery, subscriber: Subscriber): number {
    const id = ++this.#lastId;
    if (this.#call.isOver) return id;
    const { after } = query;
    this.#subscriptions.set(id, {
      subscriber,
      query,
      after,
      skip: 0,
      hasStarted: false,
      incomplete: [],
      incompleteBytes: 0,
    });
    // The replica may answer within `handle`, before the caller knows the id.
    queueMicrotask(() => this.#ask(id));
    return id;
  }

  unsubscribe(id: number): void {
    this.#call.hold(-(this.#subscriptions.get(id)?.incompleteBytes ?? 0));
    this.#subscriptions.delete(id);
    this.#asking.delete(id);
    if (!this.#call.isOver) this.#handler.handle(this.#connection, { kind: "unfollow", ids: [id] });
  }

  /** Requests a report. Without a request, one comes about once a second. */
  askProgress(): void {
    this.#awaitsProgress = true;
    if (!this.#call.isOver) this.#handler.handle(this.#connection, { kind: "ask progress" });
  }

  /** Holds back further results if the output is full, until it has drained. */
  throttle(output: Output<never>): void {
    if (!output.isFull || this.#holds.has("full")) return;
    this.#setHeld("full", true);
    void output.drained().then(() => this.#setHeld("full", false));
  }

  /** Holds back further results for a while, after those of this turn. */
  pause(ms: number): void {
    const isPending = this.#pauseMs > 0;
    this.#pauseMs = ms;
    if (isPending) return;
    setImmediate(() => {
      this.#setHeld("paused", true);
      setTimeout(() => {
        this.#pauseMs = 0;
        this.#setHeld("paused", false);
      }, this.#pauseMs);
    });
  }

  #setHeld(why: Hold, isHeld: boolean): void {
    if (isHeld) this.#holds.add(why);
    else this.#holds.delete(why);
    if (this.#call.isOver) return;
    this.#handler.setKeepsUp(this.#connection, this.#holds.size === 0);
    // The replica drops the reports that are due meanwhile.
    if (this.#holds.size === 0 && this.#awaitsProgress) this.askProgress();
  }

  /** Asks until the replica answers. It ignores a repetition of a query that it follows. */
  #ask(id: number): void {
    const subscription = this.#subscriptions.get(id);
    if (subscription === undefined) return;
    const { query, after, skip } = subscription;
    this.#asking.add(id);
    this.#timer ??= setTimeout(() => this.#resend(), resendMs).unref();
    const queries = [{ ...query, after, skip }];
    this.#handler.handle(this.#connection, {
      kind: "query",
      consistency: "linearizable",
      ids: [id],
      queries,
      follows: true,
    });
  }

  #resend(): void {
    this.#timer = undefined;
    if (this.#holds.has("full")) this.#timer = setTimeout(() => this.#resend(), resendMs).unref();
    else for (const id of [...this.#asking]) this.#ask(id);
  }

  #onResponse(response: ReplicaResponse): void {
    if (response.kind === "pushed" || response.kind === "results")
      for (const [at, id] of response.ids.entries()) this.#onResult(id, response.results[at] as EtcdResult);
    else if (response.kind === "unfollowed") this.#ask(response.id);
    else if (response.kind === "progress") {
      const behind = new Set(response.behind);
      this.#awaitsProgress &&= behind.size > 0;
      this.#onProgress(response.position, (id) => !behind.has(id) && !this.#asking.has(id));
    }
  }

  #onResult(id: number, result: EtcdResult): void {
    const subscription = this.#subscriptions.get(id);
    // A repeated query may have arrived after its subscription had ended.
    if (subscription === undefined) return this.unsubscribe(id);
    const { subscriber } = subscription;
    if (result.kind !== "changes") {
      this.unsubscribe(id);
      return subscriber.onRefused(result as EtcdRefused);
    }
    this.#asking.delete(id);
    subscription.after = result.until;
    subscription.skip = result.skip ?? 0;
    if (!subscription.hasStarted) subscriber.onStart(result.revision);
    subscription.hasStarted = true;
    const events = this.#completed(subscription, result);
    if (events.length > 0) subscriber.onEvents(events, result.until);
  }

  /** The events of the revisions that are complete with this result. The others are kept. */
  #completed(
    subscription: Subscription,
    { events, until, skip }: EtcdResult & { kind: "changes" },
  ): readonly EtcdEvent[] {
    if (skip === undefined && subscription.incomplete.length === 0) return events;
    const before = subscription.incompleteBytes;
    let completed: EtcdEvent[] = [];
    if ((subscription.incomplete[0]?.revision ?? Infinity) <= until) {
      completed = subscription.incomplete;
      subscription.incomplete = [];
      subscription.incompleteBytes = 0;
    }
    for (const event of events) {
      (event.revision <= until ? completed : subscription.incomplete).push(event);
      if (event.revision > until) subscription.incompleteBytes += bytesOfEvent(event);
    }
    this.#call.hold(subscription.incompleteBytes - before);
    return completed;
  }
}
