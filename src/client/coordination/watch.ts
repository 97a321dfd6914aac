import { onAbort } from "../../host/abort-actions.ts";
import type { KnownOptions } from "../../model/arguments/unknown-options.ts";
import { isError } from "../../model/plain/realm.ts";
import type { ChangesRequest, Keys, StoreEvent } from "../../store/index.ts";
import { check, checkFlag, checkRevision, signalOf } from "../argument-checks.ts";
import { type Entry, entryOf } from "../kv/entries.ts";
import { arrayOf } from "../kv/latin1-bytes.ts";
import { CompactedError, KeyValueError, replyOf } from "../kv/store-errors.ts";
import { ClientClosedError, CommandError } from "../service-errors.ts";
import type { CoordinatorHost } from "./coordinator-host.ts";
import { retryDuringOutages } from "./outages.ts";

/** Options of a watch. */
export interface WatchOptions {
  /** The first revision to report, at most the next one. By default the watch reports what happens from now on. */
  readonly fromRevision?: number;
  /** Events include the entry before the change. */
  readonly previous?: boolean;
  readonly only?: "put" | "delete";
  /** Ends the watch without an error. */
  readonly signal?: AbortSignal;
}

const watchOptions: KnownOptions<WatchOptions> = { fromRevision: true, previous: true, only: true, signal: true };

/** A change of one key. `previous` is present if it was asked for, and null if the key is new. */
export type WatchEvent = { readonly revision: number; readonly key: Uint8Array; readonly previous?: Entry | null } & (
  | { readonly kind: "put"; readonly entry: Entry }
  | { readonly kind: "delete"; readonly entry: null }
);

/** The events of whole revisions. Without events it only reports progress. */
export interface WatchBatch {
  readonly events: readonly WatchEvent[];
  /** The watch has reported everything up to this revision. */
  readonly revision: number;
}

/**
 * The changes of some keys, for one reader. Leaving the loop ends the watch. The loop throws a `CompactedError` if
 * changes that it has not seen are no longer in the history.
 */
export interface Watch extends AsyncIterable<WatchEvent>, AsyncDisposable {
  /** The first revision that the watch covers. */
  readonly started: Promise<number>;
  /** The same events, in batches that never split a revision. */
  batches(): AsyncIterable<WatchBatch>;
  /** Ends the watch, and the loop that reads it. */
  close(): void;
}

/** With this many unread bytes the watch stops fetching. */
const bufferBytesMax = 4_194_304;
/** Memory of an event besides its key and values, about. */
const eventBytes = 400;

const bytesIn = (events: readonly WatchEvent[]): number =>
  events.reduce(
    (sum, { key, entry, previous }) =>
      sum + eventBytes + key.length + (entry?.value.length ?? 0) + (previous?.value.length ?? 0),
    0,
  );

const eventOf = ({ revision, key, entry, previous }: StoreEvent): WatchEvent => ({
  ...(entry === null ? { kind: "delete", entry } : { kind: "put", entry: entryOf(entry) }),
  revision,
  key: arrayOf(key),
  ...(previous === undefined ? {} : { previous: previous && entryOf(previous) }),
});

class BufferedWatch implements Watch {
  readonly started: Promise<number>;
  readonly #host: CoordinatorHost;
  readonly #closed = new AbortController();
  readonly #buffer: WatchBatch[] = [];
  /** A watch of a client that was closed before is a mistake, and fails. */
  readonly #wasClientOpen: boolean;
  #bytes = 0;
  #id = 0;
  #isPaused = false;
  #hasReader = false;
  #failure: Error | null = null;
  #wake: () => void = () => undefined;

  constructor(
    host: CoordinatorHost,
    request: Omit<ChangesRequest, "after">,
    from: number | undefined,
    signal: AbortSignal | undefined,
  ) {
    this.#host = host;
    this.#wasClientOpen = !host.isClosed;
    if (signal !== undefined)
      onAbort(
        this.#closed.signal,
        onAbort(signal, () => this.close()),
      );
    this.started = this.#start(request, from);
    this.started.catch((error: Error) => this.#fail(error));
  }

  async *batches(): AsyncGenerator<WatchBatch> {
    if (this.#hasReader) throw new TypeError("a watch can be read only once: start another watch");
    this.#hasReader = true;
    try {
      while (!this.#closed.signal.aborted) {
        const batch = this.#buffer.shift();
        if (batch !== undefined) {
          this.#bytes -= bytesIn(batch.events);
          this.#pull();
          yield batch;
        } else if (this.#failure !== null) throw this.#failure;
        else
          await new Promise<void>((resolve) => {
            this.#wake = resolve;
          });
      }
    } finally {
      this.close();
    }
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<WatchEvent> {
    for await (const { events } of this.batches())
      for (const event of events) if (!this.#closed.signal.aborted) yield event;
  }

  close(): void {
    this.#closed.abort();
    if (this.#id !== 0) this.#host.requests.release(this.#id);
    this.#wake();
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.close();
    return Promise.resolve();
  }

  /** The current revision. The read also validates the keys. */
  async #revision(keys: Keys, isOrdered: boolean): Promise<number> {
    const { execute, query } = this.#host.store.raw;
    const { signal } = this.#closed;
    const read = { ...keys, countOnly: true };
    try {
      // As a command it precedes the writes that this client makes after `watch()`. A retry would come after
      // them, so it waits without a timeout.
      if (isOrdered) return replyOf("done", await execute({ kind: "range", ...read }, signal, true)).revision;
    } catch (error) {
      if (!(error instanceof CommandError && error.why === "disk full")) throw error;
    }
    return replyOf("done", await query(read, "linearizable", signal)).revision;
  }

  async #start(request: Omit<ChangesRequest, "after">, fromRevision: number | undefined): Promise<number> {
    const { signal } = this.#closed;
    const [revision] = await Promise.all([
      retryDuringOutages(() => this.#revision(request.keys, fromRevision === undefined)),
      this.#host.ready(signal),
    ]);
    const first = fromRevision ?? revision + 1;
    if (signal.aborted) return first;
    this.#id = this.#host.listen({
      changed: (events, until) => this.#add({ events: events.map(eventOf), revision: until }),
      ended: (end, current) => {
        if (!isError(end)) return this.close();
        // A store that is behind a position that it has given out was set back.
        const isSetBack = end instanceof KeyValueError && end.why === "future revision" && first <= revision + 1;
        this.#fail(isSetBack ? new CompactedError(current! + 1) : end);
      },
      closing: () => this.close(),
    });
    this.#host.requests.watch(this.#id, { ...request, after: first - 1 });
    return first;
  }

  #add(batch: WatchBatch): void {
    // Unread progress is superseded, so it cannot pile up.
    if (this.#buffer.at(-1)?.events.length === 0) this.#buffer.pop();
    this.#buffer.push(batch);
    this.#bytes += bytesIn(batch.events);
    this.#isPaused = true;
    this.#pull();
    this.#wake();
  }

  #pull(): void {
    if (!this.#isPaused || this.#bytes >= bufferBytesMax) return;
    this.#isPaused = false;
    this.#host.requests.pull(this.#id);
  }

  #fail(error: Error): void {
    if (this.#wasClientOpen && error instanceof ClientClosedError && error.cause === undefined) this.close();
    this.#failure = error;
    this.#wake();
  }
}

/** Starts a watch. @throws ArgumentError. */
export const startWatch = (host: CoordinatorHost, keys: Keys, options: WatchOptions): Watch => {
  const signal = signalOf("watch", options, watchOptions);
  const { fromRevision, previous = false, only } = options;
  if (fromRevision !== undefined) checkRevision(fromRevision, "fromRevision");
  checkFlag(previous, "previous");
  check(only === undefined || only === "put" || only === "delete", "only", '"put" or "delete"', only);
  return new BufferedWatch(host, { kind: "changes", keys, previous, ...(only && { only }) }, fromRevision, signal);
};
