import { type Choices, seeded } from "../../../../model/index.ts";

/**
 * A random generator for the many small draws that make up one lie. A run records only the generator's seed, so the
 * shrinker removes or changes a lie as a whole.
 */
export class Dice {
  readonly #choices: Choices;
  #count = 0;

  constructor(seed: number) {
    this.#choices = seeded(seed);
  }

  below(alternatives: number): number {
    return this.#choices.below("", 0, this.#count++, alternatives);
  }

  chance(probability: number): boolean {
    return this.#choices.chance("", 0, this.#count++, probability);
  }

  pick<T>(from: readonly T[]): T {
    return from[this.below(from.length)]!;
  }

  shuffled<T>(items: readonly T[]): readonly T[] {
    const left = [...items];
    return items.map(() => left.splice(this.below(left.length), 1)[0]!);
  }

  /** Picks from a list that is sorted oldest first, and prefers the newest items. Undefined if the list is empty. */
  recent<T>(from: readonly T[]): T | undefined {
    const span = this.chance(0.5) ? Math.min(3, from.length) : from.length;
    return from[from.length - 1 - this.below(span)];
  }
}
