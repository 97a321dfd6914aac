import type { KnownOptions } from "../../../model/arguments/unknown-options.ts";
import { isError } from "../../../model/plain/realm.ts";
import { onAbort } from "../../host/abort-actions.ts";
import type { ChangesRequest, Keys, StoreEvent } from "../../store/index.ts";
import { check, checkFlag, checkRevision, signalOf } from "../argument-checks.ts";
import { type Entry, entryOf } from "../kv/entries.ts";
import { arrayOf } from "../kv/latin1-bytes.ts";
import { CompactedError, KeyValueError, replyOf } from "../kv/store-errors.ts";
import { ClientClosedError, CommandError } from "../service-errors.ts";
import type { CoordinatorHost } from "./coordinator-host.ts";
import { retryDuringOutages } from "./outages.ts";
import { userCallback } from "./user-callback.ts";

/** Options of a watch. */
export interface WatchOptions {
  /**
   * The first revision to report: at most the store's current revision plus one. By default the watch reports what
   * happens from now on.
   */
  readonly fromRevision?: number;
  /** Events include the entry before the change. */
  readonly previous?: boolean;
  readonly only?: "put" | "delete";
  /** Called whenever `isConnected` changes, until the watch ends. */
  readonly onConnectionChange?: (isConnected: boolean) => void;
  /** Ends the watch without an error. */
  readonly signal?: AbortSignal;
}

const watchOptions: KnownOptions<WatchOptions> = {
  fromRevision: true,
  previous: true,
  only: true,
  onConnectionChange: true,
  signal: true,
};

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
  /**
   * Whether a replica that is in touch with the leader serves the watch. While it is false, events are delayed and not
   * lost. It does not change while the watch waits for a slow reader.
   */
  readonly isConnected: boolean;
  /** The same events, in batches that never split a revision. */
  batches(): AsyncIterable<WatchBatch>;
  /** Makes `batches` report the store's current revision now. Otherwise it does so periodically. */
  requestProgress(): void;
  /** Ends the watch, and the loop that reads it. */
  close(): void;
}

/** With this many unread bytes the watch stops fetching, until half of them are read. */
const bufferBytesMax = 4_194_304;
/** The approximate memory that an event takes, besides its key and values. */
const eventBytes = 400;

const bytesIn = (events: readonly StoreEvent[]): number =>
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

/** A batch as it arrived. Its events are converted when they are read, since one revision may have a million. */
interface Arrived {
  readonly events: readonly StoreEvent[];
  readonly revision: number;
  readonly bytes: number;
}

class BufferedWatch implements Watch {
  readonly started: Promise<number>;
  readonly #host: CoordinatorHost;
  readonly #closed = new AbortController();
  readonly #buffer: Arrived[] = [];
  /** Whether the client was open when the watch was created. Watching with a closed client is a mistake, and fails. */
  readonly #wasClientOpen: boolean;
  readonly #onConnectionChange: (isConnected: boolean) => void;
  #bytes = 0;
  #id = 0;
  #isPaused = false;
  #isConnected = false;
  #reader: "none" | "events" | "batches" = "none";
  #failure: Error | null = null;
  #wake: () => void = () => undefined;

  constructor(
    host: CoordinatorHost,
    request: Omit<ChangesRequest, "after">,
    from: number | undefined,
    signal: AbortSignal | undefined,
    onConnectionChange: (isConnected: boolean) => void,
  ) {
    this.#onConnectionChange = onConnectionChange;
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

  get isConnected(): boolean {
    return this.#isConnected && this.#failure === null && !this.#closed.signal.aborted;
  }

  async *batches(): AsyncGenerator<WatchBatch> {
    for await (const { events, revision } of this.#read("batches")) yield { events: events.map(eventOf), revision };
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<WatchEvent> {
    for await (const { events } of this.#read("events"))
      for (const event of events) if (!this.#closed.signal.aborted) yield eventOf(event);
  }

  requestProgress(): void {
    if (this.isConnected) this.#host.askProgress();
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
      // The read is sent as a command, so that it is ordered before the writes that this client makes after `watch()`.
      // A retry would be ordered after those writes, so the command has no timeout.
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
      changed: (events, until) => this.#add(events, until),
      progressed: (until) => this.#add([], until),
      connected: (isConnected) => {
        this.#isConnected = isConnected;
        if (!signal.aborted) this.#onConnectionChange(isConnected);
      },
      ended: (end, current) => {
        if (!isError(end)) return this.close();
        // If the store has not reached a revision that it reported earlier, it was set back, for example by a restore.
        const isSetBack = end instanceof KeyValueError && end.why === "future revision" && first <= revision + 1;
        this.#fail(isSetBack ? new CompactedError(current! + 1) : end);
      },
      closing: () => this.close(),
    });
    this.#host.requests.watch(this.#id, { ...request, after: first - 1 });
    return first;
  }

  async *#read(reader: "events" | "batches"): AsyncGenerator<Arrived> {
    if (this.#reader !== "none") throw new TypeError("a watch can be read only once: start another watch");
    this.#reader = reader;
    try {
      while (!this.#closed.signal.aborted) {
        const batch = this.#buffer.shift();
        if (batch !== undefined) {
          this.#bytes -= batch.bytes;
          if (this.#bytes <= bufferBytesMax / 2) this.#setPaused(false);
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

  #add(events: readonly StoreEvent[], revision: number): void {
    if (events.length === 0 && this.#reader === "events") return;
    // This batch supersedes an unread progress report, so drop that report. Otherwise such reports would pile up.
    if (this.#buffer.at(-1)?.events.length === 0) this.#buffer.pop();
    // Check the limit before adding the batch, so that a single large batch doesn't pause the watch. The reader may be
    // waiting, and take the batch at once.
    if (this.#bytes >= bufferBytesMax) this.#setPaused(true);
    const bytes = bytesIn(events);
    this.#buffer.push({ events, revision, bytes });
    this.#bytes += bytes;
    this.#wake();
  }

  #setPaused(isPaused: boolean): void {
    if (isPaused === this.#isPaused) return;
    this.#isPaused = isPaused;
    this.#host.requests.setPaused(this.#id, isPaused);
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
  const request = { kind: "changes", keys, previous, ...(only && { only }) } as const;
  const onConnectionChange = userCallback(options.onConnectionChange, "onConnectionChange");
  return new BufferedWatch(host, request, fromRevision, signal, onConnectionChange);
};
