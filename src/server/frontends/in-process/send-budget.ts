/** Renewals and Raft's heartbeats queue behind the bytes that were sent, so those must be committed within this time. */
const delayMsMax = 100;
/** Commits count less by a factor of e after this time. */
const memoryMs = 1_000;
const budgetBytesMin = 1024 * 1024;
const budgetBytesMax = 8 * 1024 * 1024;

/**
 * Limits the bytes of commands that are sent but not answered to what the cluster has recently committed in `delayMsMax`.
 * The budget therefore grows while commands take less than that time, and shrinks while they take more.
 */
export class SendBudget {
  #sentBytes = 0;
  /** A sum that decays exponentially: at a steady rate, the bytes of `memoryMs`. */
  #committedBytes = 0;
  #measuredMs = 0;

  /** A command of any size may be sent while this holds. */
  hasRoom(nowMs: number): boolean {
    if (this.#sentBytes < budgetBytesMin) return true;
    return this.#sentBytes < Math.min(budgetBytesMax, (this.#committedAt(nowMs) * delayMsMax) / memoryMs);
  }

  take(bytes: number): void {
    this.#sentBytes += bytes;
  }

  release(bytes: number): void {
    this.#sentBytes -= bytes;
  }

  onCommitted(bytes: number, nowMs: number): void {
    this.#committedBytes = this.#committedAt(nowMs) + bytes;
    this.#measuredMs = nowMs;
  }

  #committedAt(nowMs: number): number {
    return this.#committedBytes * Math.exp((this.#measuredMs - nowMs) / memoryMs);
  }
}
