import type { Draws } from "../draws.ts";
import type { TestSettings } from "../settings.ts";

/**
 * The keys in use. Each key is drawn twice as often as the previous one. A key that has reached its limit of writes is
 * replaced by a new key.
 */
export class ActiveKeys {
  readonly #draws: Draws;
  readonly #writesMax: number;
  readonly #slots: { key: number; writes: number }[];
  #nextKey: number;

  constructor({ keyCount, writesPerKeyMax }: TestSettings, draws: Draws) {
    this.#draws = draws;
    this.#writesMax = writesPerKeyMax;
    this.#slots = Array.from({ length: keyCount }, (_, key) => ({ key, writes: 0 }));
    this.#nextKey = keyCount;
  }

  read(): number {
    return this.#slot().key;
  }

  /** A key, and a value that was never written to it. */
  write(): readonly [key: number, value: number] {
    const slot = this.#slot();
    if (slot.writes === this.#writesMax) Object.assign(slot, { key: this.#nextKey++, writes: 0 });
    return [slot.key, ++slot.writes];
  }

  #slot(): { key: number; writes: number } {
    const halvings = Math.floor(-Math.log2(1 - this.#draws.fraction()));
    return this.#slots.at(-1 - (halvings % this.#slots.length))!;
  }
}
