import { type Bound, type Module, type Sessions, stack } from "../../../model/index.ts";
import { onAbort } from "../../host/abort-actions.ts";
import { isAccessRefusal } from "../../replication/access-control.ts";
import type { CommandOutcome, Consistency, QueryOutcome } from "../../replication/index.ts";
import { coordinator } from "../../store/coordinator/coordinator.ts";
import type { Coordinator, Ending, Grant } from "../../store/coordinator/coordinator-port.ts";
import type { StoreService } from "../../store/coordinator/coordinator-state.ts";
import type { StoreAnswer, StoreCommand, StoreEvent, StoreQuery, StoreResult } from "../../store/index.ts";
import type { Follower } from "../connection/checked-calls.ts";
import { ClientHost, sessionsOfClient } from "../connection/client-host.ts";
import type { StoreCalls } from "../kv/store-calls.ts";
import { errorOf, KeyValueError, replyOf } from "../kv/store-errors.ts";
import { ClientClosedError, CommandError, QueryError } from "../service-errors.ts";
import { retryDuringOutages } from "./outages.ts";

type Request = { readonly call: number } & (
  | { readonly kind: "execute"; readonly command: StoreCommand }
  | { readonly kind: "query"; readonly query: StoreQuery; readonly consistency: Consistency }
  | { readonly kind: "follow"; readonly query: StoreQuery }
  | { readonly kind: "cancel" }
  | { readonly kind: "ask progress" }
);

type Reply =
  | { readonly kind: "outcome"; readonly call: number; readonly outcome: CommandOutcome<StoreAnswer> }
  | { readonly kind: "result" | "pushed"; readonly call: number; readonly outcome: QueryOutcome<StoreResult> }
  | { readonly kind: "progressed"; readonly calls: readonly number[]; readonly position: number };

const spareMax = 16_384;

/** The process id under which the coordinator module addresses the connection. */
const connection = 0;

/** Hands the calls of the coordinator to its host. */
const relay: Module<{
  provides: StoreService;
  uses: { host: Sessions<Request | Reply> };
  state: Record<never, never>;
}> = {
  name: "relay to a connection",
  source: "the contract",
  init: () => ({}),
  upon: {
    request: {
      execute: (_s, io, call, command) => io.host.send(connection, { kind: "execute", call, command }),
      query: (_s, io, call, query, consistency) =>
        io.host.send(connection, { kind: "query", call, query, consistency }),
      follow: (_s, io, call, query) => io.host.send(connection, { kind: "follow", call, query }),
      askProgress: (_s, io) => io.host.send(connection, { kind: "ask progress", call: 0 }),
      cancel: (_s, io, call) => io.host.send(connection, { kind: "cancel", call }),
      leave: () => undefined,
    },
    host: {
      opened: () => undefined,
      ended: () => undefined,
      deliver(_s, io, _from, reply) {
        if (reply.kind === "outcome") io.up.outcome(reply.call, reply.outcome);
        else if (reply.kind === "result") io.up.result(reply.call, reply.outcome);
        else if (reply.kind === "pushed") io.up.result(reply.call, reply.outcome, connection);
        else if (reply.kind === "progressed") io.up.progressed!(reply.calls, reply.position);
      },
    },
  },
};

/** How a watch, lease or lock has ended. */
export type End = "released" | "lost" | "taken" | Error;

const endOf = (ending: Ending): End => {
  if (ending.kind === "refused") return errorOf(ending);
  return ending.kind === "failed" ? new CommandError(ending.why, "no") : ending.kind;
};

/** Receives the indications for one watch, lease or lock. */
interface Listener {
  readonly changed?: (events: readonly StoreEvent[], until: number) => void;
  readonly progressed?: (until: number) => void;
  readonly connected?: (isConnected: boolean) => void;
  readonly renewed?: (untilMs: number) => void;
  readonly acquired?: (grant: Grant) => void;
  /** If the store refused a request, `revision` is the store's current revision. */
  readonly ended: (end: End, revision?: number) => void;
  /** The client is closing: the listener must release what it has. */
  readonly closing: () => void;
}

/**
 * Runs the module for watches, leases and locks. It is separate from the connection's stack, so that plain puts and
 * gets don't pass through it.
 */
export class CoordinatorHost {
  readonly store: StoreCalls;
  #host: ClientHost<Bound<Coordinator>> | null = null;
  readonly #listeners = new Map<number, Listener>();
  readonly #pending = new Map<number, AbortController>();
  /**
   * Abort controllers of finished calls, for reuse. With thousands of waiters, creating controllers takes much of a
   * client's time.
   */
  readonly #spare: AbortController[] = [];
  readonly #follower: Omit<Follower<StoreResult>, "call"> = {
    onResult: (call, result) =>
      this.#deliverSoon({ kind: "pushed", call, outcome: { kind: "answer", result, index: 0 } }),
    onProgress: (calls, position) => this.#deliverSoon({ kind: "progressed", calls, position }),
  };
  #last = 0;
  #isReached = false;
  #reaching: Promise<void> | null = null;
  #hasWarned = false;
  #closed: Error | null = null;

  constructor(store: StoreCalls) {
    this.store = store;
    onAbort(store.raw.stopped, () => this.#stop(store.raw.stopped.reason as Error));
  }

  /** The requests of the module, for ids that `listen` has returned. */
  get requests(): Coordinator["requests"] {
    return this.#host!.requests;
  }

  /** Whether the client is closing or closed. */
  get isClosed(): boolean {
    return this.#closed !== null;
  }

  /** The number of pending calls. After `releaseAll`, these are revocations. */
  get pendingCalls(): number {
    return this.#pending.size;
  }

  /**
   * Waits until the store has answered this client once, or the signal is aborted. The module retries silently, so a
   * wrong address, user or state machine has to be noticed before it starts.
   *
   * @throws UnsupportedError, QueryError, KeyValueError, ConfigurationError.
   */
  async reach(signal: AbortSignal | undefined): Promise<void> {
    if (this.#isReached || signal?.aborted === true) return;
    this.#reaching ??= this.#askStore().finally(() => {
      this.#reaching = null;
    });
    await new Promise<void>((resolve, reject) => {
      this.#reaching!.then(resolve, reject).finally(signal && onAbort(signal, resolve));
    });
  }

  async #askStore(): Promise<void> {
    // Every user may ask for this lease, which never exists.
    const { why } = replyOf("refused", await this.store.query({ kind: "lease", lease: 0 }, "linearizable", undefined));
    if (isAccessRefusal(why)) throw new KeyValueError(why);
    this.#isReached = true;
  }

  /** Same as `reach`, but waits through outages. */
  ready(signal: AbortSignal | undefined): Promise<void> {
    return retryDuringOutages(
      () => this.reach(signal),
      ({ message }) => {
        // Warn once: a wrong address or certificate looks like an outage, and the program would otherwise hang
        // silently.
        if (!this.#hasWarned) process.emitWarning(`waiting for the cluster: ${message}`, { code: "QUORATE_WAITING" });
        this.#hasWarned = true;
      },
    );
  }

  /** Returns a new id. @throws ClientClosedError. */
  listen(listener: Listener): number {
    if (this.#closed !== null) throw this.#closed;
    if (this.#host === null) {
      this.#host = this.#start();
      this.#host.sessionChanged({ kind: "opened", peer: connection, session: 1 });
    }
    this.#listeners.set(++this.#last, listener);
    return this.#last;
  }

  /** Requests a progress report for all watches. */
  askProgress(): void {
    this.#host?.requests.askProgress();
  }

  /** Tells every listener to release its watch, lease or lock, because the client is closing. */
  releaseAll(): void {
    this.#closed ??= new ClientClosedError("no");
    for (const { closing } of this.#listeners.values()) closing();
  }

  #start(): ClientHost<Bound<Coordinator>> {
    return new ClientHost({
      stack: stack(coordinator(), { store: stack(relay, { host: sessionsOfClient<Request | Reply>() }) }),
      self: connection + 1,
      servers: [connection],
      carrier: { send: (_to, request) => void this.#call(request as Request), flush: () => undefined },
      on: {
        changed: (id, events, until) => this.#notify(id, ({ changed }) => changed?.(events, until)),
        progressed: (ids, until) =>
          queueMicrotask(() => {
            for (const id of ids) this.#listeners.get(id)?.progressed?.(until);
          }),
        connected: (id, isConnected) => this.#notify(id, ({ connected }) => connected?.(isConnected)),
        renewed: (id, _lease, untilMs) => this.#notify(id, ({ renewed }) => renewed?.(untilMs)),
        acquired: (id, grant) => this.#notify(id, ({ acquired }) => acquired?.(grant)),
        ended: (id, ending) => this.#end(id, endOf(ending), ending.kind === "refused" ? ending.revision : undefined),
        outcome: () => undefined,
      },
      onFailure: (error) => this.#stop(new ClientClosedError("maybe", error as Error)),
    });
  }

  /** Calls a listener after the current step, because listeners make requests and run users' code. */
  #notify(id: number, call: (listener: Listener) => void): void {
    const listener = this.#listeners.get(id);
    if (listener !== undefined) queueMicrotask(() => call(listener));
  }

  #end(id: number, end: End, revision?: number): void {
    this.#notify(id, ({ ended }) => ended(end, revision));
    this.#listeners.delete(id);
  }

  #stop(error: Error): void {
    this.#closed = error;
    this.#host?.stop();
    for (const id of this.#listeners.keys()) this.#end(id, error);
  }

  async #call(request: Request): Promise<void> {
    const { call } = request;
    if (request.kind === "ask progress") return this.store.raw.askProgress();
    if (request.kind === "cancel") this.#pending.get(call)?.abort("cancelled");
    else {
      const controller = this.#spare.pop() ?? new AbortController();
      this.#pending.set(call, controller);
      this.#host!.deliver(connection, await this.#replyTo(request, controller.signal));
      if (!controller.signal.aborted && this.#spare.length < spareMax) this.#spare.push(controller);
    }
    this.#pending.delete(call);
  }

  /** Passes on what a replica has pushed, in its order, after the step of the connection. */
  #deliverSoon(reply: Reply): void {
    queueMicrotask(() => this.#host!.deliver(connection, reply));
  }

  async #replyTo(request: Exclude<Request, { kind: "cancel" | "ask progress" }>, signal: AbortSignal): Promise<Reply> {
    const { call } = request;
    const { store } = this;
    try {
      if (request.kind === "execute")
        return {
          kind: "outcome",
          call,
          outcome: { kind: "answer", answer: await store.execute(request.command, signal) },
        };
      const result = await (request.kind === "follow"
        ? store.follow(request.query, signal, { ...this.#follower, call })
        : store.query(request.query, request.consistency, signal));
      return { kind: "result", call, outcome: { kind: "answer", result, index: 0 } };
    } catch (error) {
      // The coordinator retries a failed query whatever the reason, so any other error can be reported as a timeout.
      if (request.kind !== "execute")
        return {
          kind: "result",
          call,
          outcome: { kind: "failed", why: error instanceof QueryError ? error.why : "timeout" },
        };
      const { why = "cancelled", happened = "maybe" } = error as Partial<CommandError>;
      return { kind: "outcome", call, outcome: { kind: "failed", why, happened } };
    }
  }
}
