import type { ClockKind, NodeId } from "../../model/index.ts";
import { drawClock, type NodeClock } from "../simulator/engine/node-clock.ts";
import type { RunInput } from "../simulator/engine/run-input.ts";
import { microseconds } from "../simulator/engine/virtual-time.ts";
import type { Fault } from "../simulator/faults/fault.ts";

/**
 * A node's clocks: the time of the run, with the planned offset, drift and jumps. The machine's own clocks are not
 * changed.
 */
export class PlannedClock {
  readonly #clock: NodeClock;
  /** The latest first. */
  readonly #faults: Fault[];

  constructor(node: NodeId, { choices, dials }: RunInput, plan: readonly Fault[]) {
    this.#clock = drawClock(node, choices, dials);
    this.#faults = plan.filter((fault) => !("node" in fault) || fault.node === node).sort((a, b) => b.at - a.at);
  }

  /** Times must not decrease from call to call. */
  read(which: ClockKind, timeUs: number): number {
    return this.#at(timeUs).read(which, timeUs);
  }

  /** Converts a duration on this clock to a duration in the run's time. */
  trueUs(localUs: number, timeUs: number): number {
    return this.#at(timeUs).trueUs(localUs);
  }

  #at(timeUs: number): NodeClock {
    while ((this.#faults.at(-1)?.at ?? Number.POSITIVE_INFINITY) * microseconds <= timeUs) {
      const fault = this.#faults.pop()!;
      if (fault.kind === "clock-step") this.#clock.step(fault.byMs);
      else if (fault.kind === "clock-drift") this.#clock.drift(fault.partsPerMillion, fault.at * microseconds);
      else if (fault.kind === "leap-second") this.#clock.step(-1_000);
    }
    return this.#clock;
  }
}
