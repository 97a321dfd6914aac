import { IntBuffer } from "./int-buffer.ts";
import type { Sharing } from "./sharing.ts";

/** A row to run again, with another sharing of its state. */
interface SharingCheck {
  readonly row: number;
  readonly sharing: Sharing;
}

const tree: readonly Sharing[] = [""];

/**
 * The sharings with which each state of a property has been reached. Equal states are one state whatever they share,
 * because properties often share objects that never change. A row is computed with the first sharing of its state. That
 * is sound only if every other sharing gives the same outcomes, so this class lists each pair of a row and another
 * sharing once, to be checked.
 */
export class KnownSharings {
  /** The caller removes the checks that it has made. */
  readonly unchecked: SharingCheck[] = [];
  readonly #sharings = new Map<number, readonly Sharing[]>();
  /** The rows of each state, as a linked list that ends with -1. */
  readonly #lastRow = new Map<number, number>();
  readonly #rowBefore = new IntBuffer();

  firstOf(state: number): Sharing {
    return this.#of(state)[0]!;
  }

  /** Records that a step has led to `state` with this sharing. */
  reach(state: number, sharing: Sharing): void {
    if (!this.#sharings.has(state)) return void this.#sharings.set(state, sharing === "" ? tree : [sharing]);
    if (this.#of(state).includes(sharing)) return;
    this.#sharings.set(state, [...this.#of(state), sharing]);
    for (let row = this.#lastRow.get(state) ?? -1; row >= 0; row = this.#rowBefore.at(row))
      this.unchecked.push({ row, sharing });
  }

  /** Records the next row of the table. */
  addRow(state: number): void {
    const row = this.#rowBefore.length;
    this.#rowBefore.push(this.#lastRow.get(state) ?? -1);
    this.#lastRow.set(state, row);
    for (const sharing of this.#of(state).slice(1)) this.unchecked.push({ row, sharing });
  }

  /** A state that no step has led to shares nothing. */
  #of(state: number): readonly Sharing[] {
    if (!this.#sharings.has(state)) this.#sharings.set(state, tree);
    return this.#sharings.get(state)!;
  }
}
