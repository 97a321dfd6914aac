import type { NodeId } from "../../../model/index.ts";
import type { HandshakeError } from "../errors.ts";
import { RateLimiter } from "../rate-limiter.ts";
import { RepeatLimiter } from "./repeat-limiter.ts";

/** Maximum number of refused connections reported per second. */
export const refusalsPerSecondMax = 20;

/** Reasons that persist until an operator intervenes. */
const lastingReasons: ReadonlySet<string> = new Set([
  "cluster",
  "member",
  "certificate",
  "directory",
  "older copy",
  "removed",
]);

/** Keeps the latest refusals, and limits which ones are reported to the operator. */
export class RefusalLog {
  readonly #report: (error: HandshakeError) => void;
  readonly #limit = new RateLimiter(refusalsPerSecondMax);
  readonly #repeated = new RepeatLimiter();
  readonly #latest = new Map<NodeId, string>();

  constructor(report: (error: HandshakeError) => void) {
    this.#report = report;
  }

  /**
   * The latest refusal for each member that is not connected, by either side. A member that is only unreachable has
   * none.
   */
  get latest(): ReadonlyMap<NodeId, string> {
    return this.#latest;
  }

  /** Records a refusal. Returns whether the next attempt will fail in the same way. */
  add(error: HandshakeError): boolean {
    const { peer, reason, message } = error;
    const lasts = lastingReasons.has(reason);
    if (peer !== null && lasts) this.#latest.set(peer, message);
    if ((!lasts || this.#repeated.allows(message)) && this.#limit.allows()) this.#report(error);
    return lasts;
  }

  /** Forgets the refusal of a member that is connected now, or was removed. */
  forget(peer: NodeId): void {
    this.#latest.delete(peer);
  }
}
