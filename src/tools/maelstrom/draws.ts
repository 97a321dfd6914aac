import { type Choices, seeded } from "../../model/contract/choices.ts";

const resolution = 2 ** 32;

/** A named stream of random numbers. The draws of one stream do not depend on how many another has made. */
export class Draws {
  readonly #choices: Choices;
  readonly #name: string;
  #count = 0;

  constructor(seed: number, name: string) {
    this.#choices = seeded(seed);
    this.#name = name;
  }

  below(alternatives: number): number {
    return this.#choices.below(this.#name, 0, this.#count++, alternatives);
  }

  /** At least 0, and less than 1. */
  fraction(): number {
    return this.below(resolution) / resolution;
  }

  chance(probability: number): boolean {
    return probability > 0 && this.fraction() < probability;
  }

  shuffled<T>(items: readonly T[]): readonly T[] {
    const rest = [...items];
    return items.map(() => rest.splice(this.below(rest.length), 1)[0]!);
  }
}
