import type { Choices, ClockKind, NodeId } from "../../../model/index.ts";
import type { Dials } from "../scenario/settings.ts";

/** Unix time at which every run starts. It is a realistic date, so that wall clocks show plausible values. */
export const epochMs = 1_800_000_000_000;

/**
 * The monotonic clock and the wall clock of a simulated node. Both drift at the same rate; clock steps and leap seconds
 * affect only the wall clock. "True" time is the simulator's virtual time.
 */
export class NodeClock {
  #partsPerMillion: number;
  #anchorTrueUs = 0;
  #anchorLocalUs = 0;
  #wallOffsetUs: number;
  readonly #bootUs: number;

  constructor(offsetMs: number, partsPerMillion: number, bootMs: number) {
    this.#wallOffsetUs = offsetMs * 1000;
    this.#partsPerMillion = partsPerMillion;
    this.#bootUs = bootMs * 1000;
  }

  /** The clock's reading, in milliseconds, at the true time `nowUs`. */
  read(which: ClockKind, nowUs: number): number {
    const local = this.#localUs(nowUs);
    if (which === "monotonic") return Math.floor(local + this.#bootUs) / 1000;
    return epochMs + Math.floor(local + this.#wallOffsetUs) / 1000;
  }

  /** Changes the drift rate from now on. Neither clock jumps. */
  drift(partsPerMillion: number, nowUs: number): void {
    this.#anchorLocalUs = this.#localUs(nowUs);
    this.#anchorTrueUs = nowUs;
    this.#partsPerMillion = partsPerMillion;
  }

  /** Moves the wall clock forwards or backwards. */
  step(byMs: number): void {
    this.#wallOffsetUs += byMs * 1000;
  }

  /** Converts a duration on this clock to true time. */
  trueUs(localUs: number): number {
    return Math.ceil((localUs * 1_000_000) / (1_000_000 + this.#partsPerMillion));
  }

  #localUs(nowUs: number): number {
    const elapsedUs = nowUs - this.#anchorTrueUs;
    return this.#anchorLocalUs + elapsedUs + Math.floor((elapsedUs * this.#partsPerMillion) / 1_000_000);
  }
}

/** Creates a node's clock with a random offset and drift within the configured limits. */
export const drawClock = (
  node: NodeId,
  choices: Choices,
  { clockOffsetMsMax, driftPartsPerMillion }: Dials,
): NodeClock => {
  const between = (what: string, most: number): number =>
    most === 0 ? 0 : Math.floor((choices.below(what, node, 0, 2001) / 1000 - 1) * most);
  return new NodeClock(
    between("clock offset", clockOffsetMsMax),
    between("clock drift", driftPartsPerMillion),
    5_000 + 1_000 * node,
  );
};
