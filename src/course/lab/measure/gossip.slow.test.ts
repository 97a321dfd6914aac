import { expect, it } from "vitest";
import { gossipResidue } from "./gossip.ts";

it("B42: among 1,000 processes the mean residue of 1,000 seeds is within 10 % of the formula", () => {
  const [table] = gossipResidue.measure({ n: 1_000, runs: 1_000 } as never);
  const [single, ...rows] = table!.rows;
  expect(single![2]).toBeCloseTo(0.96, 2);
  for (const [at, printed] of [0.203, 0.06, 0.02, 0.007, 0.0025].entries()) {
    const [, formula, ...measured] = rows[at]!.map(Number);
    expect(Math.abs(formula! / printed - 1)).toBeLessThan(0.02);
    for (const share of measured) expect(Math.abs(share / formula! - 1)).toBeLessThan(0.1);
  }
});
