import { expect, it } from "vitest";
import { mutantsAreFound } from "../../../../../test/conformance/mutants.ts";
import { failuresIn } from "../../../../../test/support/outcomes.ts";
import { runsOf } from "../../../../../test/support/scale.ts";
import { prepare } from "../../../../tools/simulator/index.ts";
import { proofOfWorkMutants } from "./known-bugs.ts";
import { proofOfWorkScenario } from "./proof-of-work.scenario.ts";

mutantsAreFound(proofOfWorkMutants, [proofOfWorkScenario]);

/**
 * The attacker's chance as a random walk. It mines each block with probability q, and wins if it leads once the honest
 * chain has enough confirmations.
 */
const chanceToWin = (q: number, confirmations: number, heightMax: number): number => {
  const from = (honest: number, own: number): number => {
    if (honest === heightMax) return 0;
    if (own === heightMax || (honest >= confirmations && own > honest)) return 1;
    return q * from(honest, own + 1) + (1 - q) * from(honest + 1, own);
  };
  return from(0, 0);
};

it.each([1, 1_000])("an attacker with %i identities wins as often as its share of the work predicts", (sybils) => {
  const runs = runsOf(100, 3_000);
  const wins = failuresIn(
    prepare(proofOfWorkScenario, { sybils, attackerPercent: 35, confirmations: 3 }),
    runs,
    1,
  ).length;
  const chance = chanceToWin(0.35, 3, 6);
  expect(Math.abs(wins - runs * chance)).toBeLessThan(4 * Math.sqrt(runs * chance * (1 - chance)));
});

it("the scenario's text states the attacker's computed chance for the default parameters", () => {
  const oneIn = Math.round(1 / chanceToWin(0.1, 6, 9) / 1_000);
  expect(proofOfWorkScenario.notClaimed![0]!.text).toContain(`one run of ${oneIn},000`);
});

it("ignores a longer chain that lacks proof of work", () => {
  expect(failuresIn(prepare(proofOfWorkScenario, { forges: true }), 10)).toEqual([]);
});
