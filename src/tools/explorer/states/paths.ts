import { IntBuffer } from "./int-buffer.ts";

/** Parent pointers for rebuilding the path to a state: by state number, its parent and the step from there. */
export class Paths {
  /** Three integers per state: parent, event and choice. */
  readonly #entries = new IntBuffer(3 << 10);

  get bytes(): number {
    return this.#entries.bytes;
  }

  /** Appends an initial state. */
  begin(): void {
    this.add(-1, 0, 0);
  }

  /** Appends a state that was reached from `parent`. */
  add(parent: number, event: number, choice: number): void {
    const entries = this.#entries;
    const at = entries.length;
    entries.reserve(3);
    const { data } = entries;
    data[at] = parent;
    data[at + 1] = event;
    data[at + 2] = choice;
    entries.length = at + 3;
  }

  /** The path to a state: the number of its initial state, and the steps from there. */
  to(number: number): {
    readonly start: number;
    readonly steps: readonly (readonly [event: number, choice: number])[];
  } {
    const steps: [number, number][] = [];
    const entries = this.#entries;
    let at = number;
    for (; entries.at(at * 3) >= 0; at = entries.at(at * 3))
      steps.push([entries.at(at * 3 + 1), entries.at(at * 3 + 2)]);
    return { start: at, steps: steps.reverse() };
  }
}
