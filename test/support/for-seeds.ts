import { isDeepStrictEqual } from "node:util";
import { assert } from "vitest";
import { describe, seeded } from "../../src/model/index.ts";
import type { Draw } from "../../src/tools/simulator/index.ts";
import { drawFrom } from "../../src/tools/simulator/scenario/workload.ts";
import { fixedAndFreshSeeds, runsOf } from "./scale.ts";

/** Runs a random test with `count` seeds, and with 20 times as many in the campaign. A failure names its seed. */
export const forSeeds = (count: number, run: (draw: Draw) => void): void => {
  for (const seed of fixedAndFreshSeeds(runsOf(count, 20 * count))) {
    try {
      run(drawFrom(seeded(seed)));
    } catch (error) {
      (error as Error).message = `seed ${seed}: ${(error as Error).message}`;
      throw error;
    }
  }
};

/** Takes one of the actions. An action's chance is proportional to its weight. */
export const takeAction = (draw: Draw, actions: readonly (readonly [weight: number, act: () => void])[]): void => {
  let left = draw.below(
    "action",
    actions.reduce((sum, [weight]) => sum + weight, 0),
  );
  for (const [weight, act] of actions) {
    if (left < weight) return act();
    left -= weight;
  }
};

/** An assertion for every step of a long run. Those of Vitest would take most of its time. */
export const ensure = (holds: boolean, claim: string): void => {
  if (!holds) assert.fail(`it is false that ${claim}`);
};

/** The same for equal plain data. */
export const ensureEqual = (actual: unknown, expected: unknown, what: string): void => {
  if (actual !== expected && !isDeepStrictEqual(actual, expected))
    assert.fail(`${what}: ${describe(actual, 400)} instead of ${describe(expected, 400)}`);
};
