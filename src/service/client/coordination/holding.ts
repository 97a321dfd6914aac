import { isError } from "../../../model/plain/realm.ts";
import { onAbort } from "../../host/abort-actions.ts";
import type { Grant, LockRequest } from "../../store/coordinator/coordinator-port.ts";
import { ClientClosedError } from "../service-errors.ts";
import type { CoordinatorHost, End } from "./coordinator-host.ts";
import { retryDuringOutages } from "./outages.ts";

/** A lease, with or without a lock, that this client has acquired. */
export interface Holding {
  readonly grant: Grant;
  readonly signal: AbortSignal;
  readonly isHeld: () => boolean;
  readonly release: () => Promise<void>;
}

/** What to acquire. */
interface AcquireOptions {
  readonly ttlMs: number;
  readonly lock: LockRequest | null;
  /** Cancels the wait. */
  readonly signal: AbortSignal | undefined;
  readonly lostError: (why: string) => Error;
}

const lostText = "it was revoked, or not renewed in time";

const tryToAcquire = (
  host: CoordinatorHost,
  { ttlMs, lock, signal, lostError }: AcquireOptions,
): Promise<Holding | End> =>
  new Promise((resolve) => {
    const lost = new AbortController();
    let isAcquired = false;
    // Until the lease or lock is acquired, no caller has the signal `lost`. So don't create an error for it: the stack
    // trace is costly.
    const lose = (why: string): void => {
      if (isAcquired && !lost.signal.aborted) lost.abort(lostError(why));
    };
    let untilMs = 0;
    let onEnded: () => void;
    const ended = new Promise<void>((done) => {
      onEnded = done;
    });
    const release = (why = "it was released"): Promise<void> => {
      // Abort the holder's signal first: the holder must know of the release before another client can take over.
      lose(why);
      resolve("released");
      host.requests.release(id);
      return ended;
    };
    const isHeld = (): boolean => {
      if (!lost.signal.aborted && performance.now() >= untilMs) void release(lostText);
      return !lost.signal.aborted;
    };
    const id = host.listen({
      renewed(timeMs) {
        untilMs = timeMs;
      },
      acquired(grant) {
        isAcquired = true;
        forgetSignal?.();
        resolve({ grant, signal: lost.signal, isHeld, release: () => release() });
      },
      ended(end) {
        forgetSignal?.();
        lose(end instanceof ClientClosedError ? "the client was closed" : lostText);
        resolve(end);
        onEnded();
      },
      closing: () => void release("the client was closed"),
    });
    host.requests.acquire(id, ttlMs, lock);
    const forgetSignal = signal && onAbort(signal, () => void release());
  });

/**
 * The maximum number of attempts for a call that does not wait for a lock. An attempt fails if granting the lease takes
 * longer than its time to live, as it may during an election.
 */
const attemptsMax = 3;

/** Acquires a lease or lock; null if the lock is taken. A waiter that loses its place in an outage queues up again. */
export const acquire = async (host: CoordinatorHost, options: AcquireOptions): Promise<Holding | null> => {
  const { signal, lock } = options;
  const waits = lock?.waits === true;
  const once = async (): Promise<Holding | Exclude<End, Error>> => {
    await (waits ? host.ready(signal) : host.reach(signal));
    if (signal?.aborted === true) return "released";
    const end = await tryToAcquire(host, options);
    if (isError(end)) throw end;
    return end;
  };
  for (let attempt = 0; waits || attempt < attemptsMax; attempt++) {
    const end = await (waits ? retryDuringOutages(once) : once());
    if (end === "taken") return null;
    if (typeof end !== "string") return end;
    signal?.throwIfAborted();
  }
  throw options.lostError("the cluster responds too slowly for this ttlMs");
};
