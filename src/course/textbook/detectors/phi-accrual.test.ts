import { describe, expect, it } from "vitest";
import { storyIndications } from "../../../../test/support/story-indications.ts";
import { phiOfDeviations } from "./normal-tail.ts";
import { phiAccrualScenario } from "./phi-accrual.scenario.ts";

describe("φ", () => {
  it.each([
    [-2, 0.977249868],
    [0, 0.5],
    [1, 0.158655254],
    [2.5, 6.20966533e-3],
    [3, 1.34989803e-3],
    [6, 9.86587645e-10],
    [20, 2.75362412e-89],
  ])("φ at %d standard deviations matches the normal distribution's tail of %d", (z, tail) => {
    expect(phiOfDeviations(z)).toBeCloseTo(-Math.log10(tail), 7);
  });

  it("φ keeps growing where the probability underflows", () => {
    expect(phiOfDeviations(1e6)).toBeLessThan(phiOfDeviations(1e6 + 1));
  });

  it("one late heartbeat causes a false suspicion at the low threshold, but not at the high one", () => {
    expect(storyIndications(phiAccrualScenario)).toEqual([
      'p0 suspect [1,"eager"]',
      'p0 restore [1,"eager"]',
      'p0 suspect [1,"eager"]',
      'p0 suspect [1,"cautious"]',
    ]);
  });
});
