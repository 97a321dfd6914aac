import { lostShareMax } from "../../replication/replica/service-time.ts";

interface LeaseResult {
  readonly kind: "lease";
  readonly ttlMs: number;
  readonly remainingMs: number;
}

/** By default, an idle leader logs the time this often, however long the leases are. */
const entryGapMsMax = 15_000;

const isLease = (result: unknown): result is LeaseResult => Object(result).kind === "lease";

/**
 * Keeps the remaining time of a lease current. The state has the time of the last log entry, and an idle cluster with
 * long leases logs the time only every few seconds.
 */
export class LeaseClock {
  #entryAtMs = performance.now();

  onEntry(): void {
    this.#entryAtMs = performance.now();
  }

  /** Subtracts the time since the last entry from a lease. Any other result of a query stays as it is. */
  current<Result>(result: Result): Result {
    if (!isLease(result)) return result;
    // A longer gap between entries is an outage or a pause, during which leases don't age.
    const ageMs = Math.floor(Math.min(performance.now() - this.#entryAtMs, lostShareMax * result.ttlMs, entryGapMsMax));
    return { ...result, remainingMs: Math.max(0, result.remainingMs - ageMs) };
  }
}
