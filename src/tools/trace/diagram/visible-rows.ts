import type { NodeId } from "../../../model/index.ts";
import type { Scene } from "../scene/scene.ts";

/** The first row of a sorted column that is not below a value. */
export const firstFrom = (column: Float64Array, value: number): number => {
  let low = 0;
  let high = column.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (column[middle]! < value) low = middle + 1;
    else high = middle;
  }
  return low;
};

/** Whether a sorted column has a value. */
export const contains = (column: Float64Array, value: number): boolean => column[firstFrom(column, value)] === value;

/**
 * Stores for each row the latest end of all rows up to it. That allows skipping the messages that ended before the
 * visible part.
 */
export class EndIndex {
  readonly #latest: Float64Array;

  constructor(ends: Float64Array) {
    this.#latest = new Float64Array(ends.length);
    let latest = Number.NEGATIVE_INFINITY;
    for (const [row, end] of ends.entries()) {
      latest = Math.max(latest, end);
      this.#latest[row] = latest;
    }
  }

  /** The first row that may end after a moment. */
  firstEndingAfter(at: number): number {
    return firstFrom(this.#latest, at);
  }
}

/** Counts how many messages each process has sent up to a moment, without visiting each message. */
export class SendIndex {
  readonly #times: readonly Float64Array[];

  constructor({ processes, messages }: Scene) {
    const counts = new Uint32Array(processes.length);
    for (const from of messages.from) counts[from]!++;
    const times = [...counts].map((count) => new Float64Array(count));
    counts.fill(0);
    for (const [row, from] of messages.from.entries()) times[from]![counts[from]!++] = messages.sentAt[row]!;
    this.#times = times;
  }

  /** Messages that a process sent before a moment. */
  countBefore(node: NodeId, at: number): number {
    return firstFrom(this.#times[node]!, at);
  }
}
