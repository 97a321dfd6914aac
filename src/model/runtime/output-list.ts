import type { Instance } from "./instance.ts";
import type { Output } from "./output.ts";

/**
 * The outputs of one step, each with the module that sent it early, or null. Parallel arrays, reused by the next step,
 * because a new array per step would be over-allocated.
 */
export class OutputList {
  readonly #outputs: (Output | undefined)[] = [];
  readonly #early: (Instance | null)[] = [];
  #size = 0;

  /** How many there are. */
  get size(): number {
    return this.#size;
  }

  /** Appends an output. */
  push(output: Output, early: Instance | null): void {
    const at = this.#size++;
    this.#outputs[at] = output;
    this.#early[at] = early;
  }

  /** The output at a position from 0. */
  at(place: number): Output {
    return this.#outputs[place]!;
  }

  /** The module that sent it early, or null. */
  earlyAt(place: number): Instance | null {
    return this.#early[place]!;
  }

  /** Forgets all. */
  clear(): void {
    for (let at = 0; at < this.#size; at++) this.#outputs[at] = undefined;
    this.#size = 0;
  }
}
