import type { EtcdEvent, EtcdQuery, EtcdRefused, EtcdResult } from "../../../../store/etcd/etcd-types.ts";
import type { FrontEndHandler, LocalConnection, ReplicaResponse } from "../../../requests/request-handler.ts";
import type { Ticket } from "../../admission/fair-queue.ts";
import type { Call } from "../call.ts";
import type { Output } from "../service.ts";
import type { FeedRoom } from "./feed-room.ts";
import { RevisionAssembly } from "./revision-assembly.ts";

export type ChangesQuery = Extract<EtcdQuery, { readonly kind: "changes" }>;

/** Receives the changes of one query. Its methods are called within a step of the replica, and must not throw. */
export interface Subscriber {
  /** Called first, with the store's revision, unless the query is refused at once. */
  onStart(revision: number): void;
  /** Delivers complete revisions, up to `until`. If it returns a promise, further results wait until that resolves. */
  onEvents(events: readonly EtcdEvent[], until: number): Promise<void> | undefined;
  /** Ends the subscription. A revision that is too large to deliver is reported as compacted. */
  onRefused(refusal: EtcdRefused): void;
  /** Called instead of `onStart` if the replica has no room for the query. */
  onOverloaded(): void;
}

export interface Subscription {
  readonly subscriber: Subscriber;
  readonly query: ChangesQuery;
  readonly assembly: RevisionAssembly;
  /** The position at which to continue: after this revision, and after `skip` events of the next revision. */
  after: number | "now";
  skip: number;
  hasStarted: boolean;
  /**
   * The id under which the replica knows the query, or 0 while the subscription waits for a permit. Each restart of the
   * query gets a new id, so that late results are ignored.
   */
  id: number;
}

/** Returns whether a further report is needed. */
type OnProgress = (revision: number, isCurrent: (subscription: Subscription) => boolean) => boolean;
type Hold = "full" | "paused" | Promise<void>;

/**
 * The state of this feed's permit (see `FeedRoom`), which covers one large revision of one subscription. The revision
 * is collected over a separate connection to the handler, without other queries or back-pressure. So neither a slow
 * client nor the client's other watches can keep the permit occupied.
 */
type Permit =
  | { readonly kind: "none" | "awaited" | "sending" }
  | { readonly kind: "collecting"; readonly subscription: Subscription; readonly connection: LocalConnection };

const resendMs = 200;
const progressRetryMs = 25;
/** The bytes of an incomplete revision that a subscription may keep without a permit. */
const freeBytesMax = 65_536;
const revisionBytesMax = 134_217_728;
/** The limit on subscriptions bounds the total of shorter keys. */
const freeKeyBytes = 1_024;

const countedBytesOf = ({ keys: { key, end = "" } }: ChangesQuery): number =>
  Math.max(0, key.length + end.length - freeKeyBytes);

/**
 * Delivers the changes that one call has subscribed to, until the call ends. While the call's client reads too slowly,
 * the replica keeps only the positions of the subscriptions, and later reads the events from the history.
 */
export class LocalFeed {
  readonly #handler: FrontEndHandler;
  readonly #room: FeedRoom;
  readonly #call: Call;
  readonly #connection: LocalConnection;
  readonly #onProgress: OnProgress;
  readonly #subscriptions = new Set<Subscription>();
  readonly #byId = new Map<number, Subscription>();
  /** The subscriptions that the replica does not follow yet. */
  readonly #asking = new Map<Subscription, "pending" | "refused">();
  /** The subscriptions that need a permit, in order of arrival. */
  readonly #waiting = new Set<Subscription>();
  readonly #holds = new Set<Hold>();
  #timer: NodeJS.Timeout | undefined;
  #progressTimer: NodeJS.Timeout | undefined;
  #lastId = 0;
  #pauseMs = 0;
  #awaitsProgress = false;
  #permit: Permit = { kind: "none" };
  #ticket: Ticket | undefined;

  /** `onProgress` reports a revision up to which all subscriptions that are not behind have received their events. */
  constructor(handler: FrontEndHandler, room: FeedRoom, call: Call, onProgress: OnProgress = () => false) {
    this.#handler = handler;
    this.#room = room;
    this.#call = call;
    this.#onProgress = onProgress;
    this.#connection = handler.open(call.caller, (response) => this.#onResponse(response));
    call.onEnd(() => {
      clearTimeout(this.#timer);
      clearTimeout(this.#progressTimer);
      for (const subscription of this.#subscriptions) this.unsubscribe(subscription);
      this.#ticket?.end();
      handler.close(this.#connection);
    });
  }

  /**
   * Starts a subscription with a linearizable query, which waits while there is no leader. The subscriber is never
   * called before this method returns.
   */
  subscribe(query: ChangesQuery, subscriber: Subscriber): Subscription {
    const assembly = new RevisionAssembly();
    const subscription = { subscriber, query, assembly, after: query.after, skip: 0, hasStarted: false, id: 0 };
    if (this.#call.isOver) return subscription;
    const hasRoom = this.#room.enter();
    if (hasRoom) {
      this.#subscriptions.add(subscription);
      this.#call.hold(countedBytesOf(query));
    }
    queueMicrotask(() => (hasRoom ? this.#follow(subscription) : subscriber.onOverloaded()));
    return subscription;
  }

  unsubscribe(subscription: Subscription): void {
    if (!this.#subscriptions.delete(subscription)) return;
    this.#rewind(subscription);
    this.#waiting.delete(subscription);
    this.#room.leave();
    this.#call.hold(-countedBytesOf(subscription.query));
    if (this.#permitConnectionOf(subscription) !== undefined) this.#releasePermit();
  }

  /** Requests a progress report. Even without a request, a report arrives about once a second. */
  askProgress(): void {
    clearTimeout(this.#progressTimer);
    this.#awaitsProgress = true;
    if (!this.#call.isOver) this.#handler.handle(this.#connection, { kind: "ask progress" });
  }

  /** Holds back further results if the output is full, until it has drained. */
  throttle(output: Output<never>): void {
    if (!output.isFull || this.#holds.has("full")) return;
    this.#setHeld("full", true);
    void output.drained().then(() => {
      // Ask for the permit first, before further results can fill the output again.
      this.#holds.delete("full");
      this.#awaitPermit();
      this.#setHeld("full", false);
    });
  }

  /**
   * Holds back further results for `ms`, starting after the current iteration of the event loop. A feed that awaits a
   * progress report never pauses, since the report is complete only when no subscription is behind.
   */
  pause(ms: number): void {
    if (this.#awaitsProgress) return;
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
    // The replica sends no progress reports while results are held back, so ask again.
    if (this.#holds.size === 0 && this.#awaitsProgress) this.askProgress();
  }

  #follow(subscription: Subscription): void {
    if (!this.#subscriptions.has(subscription)) return;
    this.#unfollow(subscription);
    subscription.id = ++this.#lastId;
    this.#byId.set(subscription.id, subscription);
    this.#ask(subscription);
  }

  #unfollow(subscription: Subscription): void {
    const { id } = subscription;
    subscription.id = 0;
    this.#asking.delete(subscription);
    if (this.#byId.delete(id)) this.#dropQuery(id);
  }

  #dropQuery(id: number): void {
    if (!this.#call.isOver) this.#handler.handle(this.#connection, { kind: "unfollow", ids: [id] });
  }

  /** Stops following, and forgets the incomplete revision. */
  #rewind(subscription: Subscription): void {
    this.#unfollow(subscription);
    this.#call.hold(-subscription.assembly.bytes);
    subscription.assembly.take();
    subscription.skip = 0;
  }

  /**
   * Asks for a permit if a subscription needs one, but not while the output is full: the revision would only wait in
   * memory.
   */
  #awaitPermit(): void {
    if (this.#permit.kind !== "none" || this.#waiting.size === 0 || this.#holds.has("full") || this.#call.isOver)
      return;
    this.#permit = { kind: "awaited" };
    this.#ticket = this.#room.permits.claim(this.#call.connection, 1);
    void Promise.resolve(this.#ticket.turn).then(() => this.#call.isOver || this.#onPermit());
  }

  #onPermit(): void {
    const [subscription] = this.#waiting;
    if (subscription === undefined) return this.#releasePermit();
    this.#waiting.delete(subscription);
    const connection = this.#handler.open(this.#call.caller, (response) => {
      // Progress reports on this connection say nothing about the feed's other subscriptions.
      if (response.kind !== "progress") this.#onResponse(response);
    });
    this.#permit = { kind: "collecting", subscription, connection };
    this.#follow(subscription);
  }

  #permitConnectionOf(subscription: Subscription): LocalConnection | undefined {
    const permit = this.#permit;
    return permit.kind === "collecting" && permit.subscription === subscription ? permit.connection : undefined;
  }

  /** Returns the permit. If `sent` is given, the permit is kept until the collected revision has been sent. */
  #releasePermit(sent?: Promise<void>): void {
    if (this.#permit.kind === "collecting") this.#handler.close(this.#permit.connection);
    this.#permit = { kind: sent === undefined ? "none" : "sending" };
    if (sent !== undefined) return void sent.then(() => this.#releasePermit());
    this.#ticket!.end();
    this.#awaitPermit();
  }

  /**
   * Sends the query, and repeats it until the replica answers. The replica ignores a repetition of a query that it
   * already follows.
   */
  #ask(subscription: Subscription): void {
    const { id, query, after, skip } = subscription;
    this.#asking.set(subscription, "pending");
    this.#timer ??= setTimeout(() => this.#resend(), resendMs).unref();
    const queries = [{ ...query, after, skip }];
    this.#handler.handle(this.#permitConnectionOf(subscription) ?? this.#connection, {
      kind: "query",
      consistency: "linearizable",
      ids: [id],
      queries,
      follows: true,
    });
  }

  /**
   * Repeats the unanswered queries. While the output is full, pending queries are not repeated, because the replica
   * keeps them in its queue, where repetitions would pile up.
   */
  #resend(): void {
    this.#timer = this.#asking.size > 0 ? setTimeout(() => this.#resend(), resendMs).unref() : undefined;
    for (const [subscription, state] of [...this.#asking]) {
      const isHeld = this.#holds.has("full") && this.#permitConnectionOf(subscription) === undefined;
      if (this.#asking.has(subscription) && (state === "refused" || !isHeld)) this.#ask(subscription);
    }
  }

  #onResponse(response: ReplicaResponse): void {
    if (response.kind === "pushed" || response.kind === "results")
      for (const [at, id] of response.ids.entries()) this.#onResult(id, response.results[at] as EtcdResult);
    else if (response.kind === "queries refused")
      for (const id of response.ids) this.#onQueryRefused(this.#byId.get(id), response.why === "overloaded");
    else if (response.kind === "unfollowed" && this.#byId.has(response.id)) this.#follow(this.#byId.get(response.id)!);
    else if (response.kind === "progress") this.#onReport(response.position, new Set(response.behind));
  }

  #onReport(position: number, behind: ReadonlySet<number>): void {
    clearTimeout(this.#progressTimer);
    this.#awaitsProgress = this.#onProgress(position, (each) => this.#isFollowed(each) && !behind.has(each.id));
    if (this.#awaitsProgress) this.#progressTimer = setTimeout(() => this.askProgress(), progressRetryMs).unref();
  }

  /** Whether the progress reports cover a subscription. */
  #isFollowed(subscription: Subscription): boolean {
    return (
      subscription.id !== 0 && !this.#asking.has(subscription) && this.#permitConnectionOf(subscription) === undefined
    );
  }

  /** A subscription ends if the replica is overloaded before it has started. After any other refusal, it asks again. */
  #onQueryRefused(subscription: Subscription | undefined, isOverloaded: boolean): void {
    if (subscription === undefined || !this.#asking.has(subscription)) return;
    this.#asking.set(subscription, "refused");
    if (subscription.hasStarted || !isOverloaded) return;
    this.unsubscribe(subscription);
    subscription.subscriber.onOverloaded();
  }

  #onResult(id: number, result: EtcdResult): void {
    const subscription = this.#byId.get(id);
    // A repetition of a query may have reached the replica after the subscription ended, and must be dropped there too.
    if (subscription === undefined) return this.#dropQuery(id);
    if (result.kind !== "changes") return this.#refuse(subscription, result as EtcdRefused);
    const { subscriber, assembly, after, hasStarted } = subscription;
    const { revision, until, skip = 0 } = result;
    this.#asking.delete(subscription);
    // The requested start may lie beyond `until`, so never move the position back.
    subscription.after = after === "now" ? until : Math.max(after, until);
    subscription.skip = skip;
    subscription.hasStarted = true;
    const before = assembly.bytes;
    const events = assembly.add(result);
    if (assembly.bytes !== before) this.#call.hold(assembly.bytes - before);
    if (!hasStarted) subscriber.onStart(revision);
    const sent = events.length > 0 ? subscriber.onEvents(events, until) : undefined;
    if (sent !== undefined) this.#holdUntil(sent);
    if (!this.#subscriptions.has(subscription)) return;
    const hasPermit = this.#permitConnectionOf(subscription) !== undefined;
    if (assembly.bytes > revisionBytesMax)
      this.#refuse(subscription, { kind: "refused", why: "compacted", revision, oldest: until + 2 });
    else if (hasPermit && (skip === 0 || until !== after)) {
      this.#rewind(subscription);
      this.#releasePermit(sent);
      this.#follow(subscription);
    } else if (!hasPermit && assembly.bytes > freeBytesMax) {
      this.#rewind(subscription);
      // Earlier revisions took up part of this result. The next result may have room for the whole revision, without a
      // permit.
      if (events.length > 0) return this.#follow(subscription);
      this.#waiting.add(subscription);
      this.#awaitPermit();
    }
  }

  #holdUntil(sent: Promise<void>): void {
    this.#setHeld(sent, true);
    void sent.then(() => this.#setHeld(sent, false));
  }

  #refuse(subscription: Subscription, refusal: EtcdRefused): void {
    this.unsubscribe(subscription);
    subscription.subscriber.onRefused(refusal);
  }
}
