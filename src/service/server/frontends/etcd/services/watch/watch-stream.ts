import type Long from "long";
import type { EtcdEvent, EtcdRefused, LeaseId } from "../../../../../store/etcd/etcd-types.ts";
import type { Backend } from "../../backend/backend.ts";
import { type ChangesQuery, LocalFeed, type Subscription } from "../../backend/local-feed.ts";
import type { Call } from "../../call.ts";
import { countOf, idOf, int64Of } from "../../schema/integers.ts";
import type { Decoded, Encodable } from "../../schema/message-types.ts";
import type { Output } from "../../service.ts";
import { codes, type Status, statusOfRefusal, tooManyRequests } from "../../statuses.ts";
import { keysOf } from "../kv-requests.ts";
import { busyMs, type EventPacer } from "./event-pacer.ts";
import { WatchOutput } from "./watch-output.ts";

type Response = Encodable<"WatchResponse">;
type CreateRequest = Decoded<"WatchCreateRequest">;

interface Watch {
  readonly id: LeaseId;
  readonly wireId: Long | number;
  readonly subscription: Subscription;
  readonly startRevision: number;
  readonly allowsFragments: boolean;
  /** The watch filters out both puts and deletions, so it gets no events. */
  readonly isMuted: boolean;
  readonly wantsProgress: boolean;
  /**
   * The watch becomes `quiet` at the first interval after its last event, and `due` at the next one. It stays `due`
   * until it gets a progress notification.
   */
  progress: "busy" | "quiet" | "due";
  /** When events were last sent to this watch. */
  sentAtMs: number;
}

/** In a response, this id stands for no watch, or for all of them. */
const noWatch = -1;
const largeEvents = 1_000;
const noPut = 0;
const noDelete = 1;

const queryOf = (request: CreateRequest): ChangesQuery => {
  const { filters, start_revision: start } = request;
  const keys = keysOf(request);
  return {
    dialect: "etcd",
    kind: "changes",
    keys: { ...keys, key: keys.key || "\0" },
    after: start.isZero() ? "now" : countOf(start) - 1,
    previous: request.prev_kv,
    ...(filters.includes(noPut) ? { only: "delete" } : filters.includes(noDelete) && { only: "put" }),
  };
};

/** Formats a status as Go formats a gRPC error, because clients compare the reason of a cancellation with that text. */
const reasonOf = ({ code, message }: Status): string => {
  const [name] = Object.entries(codes).find(([, number]) => number === code)!;
  return `rpc error: code = ${name[0]!.toUpperCase()}${name.slice(1)} desc = ${message}`;
};

type WatchOptions = Pick<Watch, "startRevision" | "allowsFragments" | "isMuted" | "wantsProgress"> & {
  readonly chosen: Long;
};

/** A watch must not keep its request, whose keys are views of a message that may be padded to megabytes. */
const optionsOf = (request: CreateRequest): WatchOptions => ({
  chosen: request.watch_id,
  startRevision: countOf(request.start_revision),
  allowsFragments: request.fragment,
  isMuted: request.filters.includes(noPut) && request.filters.includes(noDelete),
  wantsProgress: request.progress_notify,
});

/** The watches of one call of `Watch`. */
export class WatchStream {
  readonly #backend: Backend;
  readonly #output: Output<Response>;
  readonly #ordered: WatchOutput;
  readonly #call: Call;
  readonly #feed: LocalFeed;
  readonly #pacer: EventPacer;
  readonly #watches = new Map<LeaseId, Watch>();
  #nextId = 0;
  /** The revision that the answer to a progress request must reach; null without a request. */
  #requestedRevision: number | null = null;
  #isProgressDue = false;

  constructor(backend: Backend, output: Output<Response>, call: Call, progressMs: number, pacer: EventPacer) {
    this.#pacer = pacer;
    this.#backend = backend;
    this.#output = output;
    this.#ordered = new WatchOutput(output, call);
    this.#call = call;
    this.#feed = new LocalFeed(backend.feedHandlerFor(call), backend.feedRoom, call, (revision, isCurrent) => {
      this.#onProgress(revision, isCurrent);
      return this.#requestedRevision !== null;
    });
    const timer = setInterval(() => this.#onInterval(), progressMs).unref();
    call.onEnd(() => clearInterval(timer));
  }

  /** Resolves once the request is answered. Clients match the answers with their requests by their order. */
  async create(request: CreateRequest): Promise<void> {
    const query = queryOf(request);
    const { key, end = "\0" } = query.keys;
    if (request.start_revision.isNegative()) return this.#refuse(statusOfRefusal({ why: "compacted" }).message);
    if (end !== "\0" && end <= key) return this.#refuse("mvcc: watcher range is empty");
    if (!request.watch_id.isZero() && (this.#watches.has(idOf(request.watch_id)) || request.watch_id.equals(noWatch)))
      return this.#refuse("mvcc: duplicate watch ID provided on the WatchStream");
    let withdraw!: () => void;
    await new Promise<void>((resolve) => {
      withdraw = this.#call.onEnd(resolve);
      this.#subscribe(optionsOf(request), query, resolve);
    });
    withdraw();
  }

  /** Resolves when the stream has room for the answer to a further request. */
  drained(): Promise<void> {
    return this.#ordered.drained();
  }

  cancel(id: Long): void {
    const watch = this.#watches.get(idOf(id));
    if (watch === undefined) return;
    this.#watches.delete(watch.id);
    this.#feed.unsubscribe(watch.subscription);
    this.#send(this.#backend.replica.currentRevision(), { watch_id: id, canceled: true });
  }

  requestProgress(): void {
    if (this.#watches.size === 0) return;
    // Record the revision that the answer must reach. A periodic report that is already on its way may be older than
    // what the client has seen, and then must not count as the answer.
    this.#requestedRevision = this.#backend.replica.revision;
    this.#feed.askProgress();
  }

  #subscribe(options: WatchOptions, query: ChangesQuery, onAnswered: () => void): void {
    let watch: Watch | undefined;
    const start = (revision: number): Watch => {
      watch = this.#add(options, subscription);
      this.#send(revision, { watch_id: watch.wireId, created: true });
      onAnswered();
      return watch;
    };
    const subscription: Subscription = this.#feed.subscribe(query, {
      onStart: start,
      onOverloaded: () => {
        this.#refuse(reasonOf(tooManyRequests));
        onAnswered();
      },
      onEvents: (events, until) => this.#onEvents(watch!, events, until),
      onRefused: (refusal) => {
        if (watch !== undefined || refusal.why === "compacted")
          return this.#end(watch ?? start(refusal.revision), refusal);
        this.#refuse(reasonOf(statusOfRefusal(refusal)));
        onAnswered();
      },
    });
  }

  #add({ chosen, ...options }: WatchOptions, subscription: Subscription): Watch {
    if (chosen.isZero()) while (this.#watches.has(this.#nextId)) this.#nextId++;
    const id = chosen.isZero() ? this.#nextId++ : idOf(chosen);
    const watch: Watch = {
      id,
      wireId: int64Of(id),
      subscription,
      ...options,
      progress: "quiet",
      sentAtMs: Number.NEGATIVE_INFINITY,
    };
    this.#watches.set(id, watch);
    return watch;
  }

  #refuse(reason: string): void {
    this.#send(this.#backend.replica.currentRevision(), {
      watch_id: noWatch,
      created: true,
      canceled: true,
      cancel_reason: reason,
    });
  }

  #end({ id, wireId }: Watch, refusal: EtcdRefused): void {
    this.#watches.delete(id);
    if (refusal.why === "compacted")
      this.#send(0, { watch_id: wireId, canceled: true, compact_revision: refusal.oldest });
    else
      this.#send(refusal.revision, {
        watch_id: wireId,
        canceled: true,
        cancel_reason: reasonOf(statusOfRefusal(refusal)),
      });
  }

  /** The header has the revision up to which the watch is complete, since some clients resume from there. */
  #onEvents(watch: Watch, events: readonly EtcdEvent[], until: number): Promise<void> | undefined {
    if (watch.isMuted) return undefined;
    watch.progress = "busy";
    const response = { header: this.#backend.replica.header(until), watch_id: watch.wireId };
    const sending = this.#ordered.sendEvents(response, events, watch.allowsFragments);
    this.#feed.throttle(this.#output);
    const nowMs = performance.now();
    const pauseMs = nowMs - watch.sentAtMs < busyMs ? this.#pacer.pauseMsAfter(nowMs) : 0;
    watch.sentAtMs = nowMs;
    // A pause saves nothing if the response is large already, as when a watch reads the history.
    if (pauseMs > 0 && events.length < largeEvents) this.#feed.pause(pauseMs);
    return sending?.then(() => this.#feed.throttle(this.#output));
  }

  #onInterval(): void {
    for (const watch of this.#watches.values()) {
      if (!watch.wantsProgress) continue;
      watch.progress = watch.progress === "busy" ? "quiet" : "due";
      this.#isProgressDue ||= watch.progress === "due";
    }
    if (this.#isProgressDue) this.#feed.askProgress();
  }

  #onProgress(revision: number, isCurrent: (subscription: Subscription) => boolean): void {
    const hasReached = (watch: Watch): boolean => isCurrent(watch.subscription) && revision >= watch.startRevision;
    const requested = this.#requestedRevision;
    if (requested !== null && revision >= requested) {
      const watches = [...this.#watches.values()];
      // As in etcd, a progress request gets no answer while the store has not reached the start revision of every
      // watch. If a watch is merely behind, the request is answered later.
      if (watches.every((watch) => isCurrent(watch.subscription))) this.#requestedRevision = null;
      if (watches.every(hasReached)) this.#send(revision, { watch_id: noWatch });
    }
    if (!this.#isProgressDue) return;
    this.#isProgressDue = false;
    for (const watch of this.#watches.values()) {
      if (watch.progress !== "due" || !hasReached(watch)) continue;
      watch.progress = "quiet";
      this.#send(revision, { watch_id: watch.wireId });
    }
  }

  #send(revision: number, response: Response): void {
    this.#ordered.send({ header: this.#backend.replica.header(revision), ...response });
    this.#feed.throttle(this.#output);
  }
}
