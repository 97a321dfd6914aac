import { expect, it } from "vitest";
import { runsOf } from "../../../../test/support/scale.ts";
import { gossipResidue } from "./gossip.ts";

const runs = runsOf(100, 1_000);
/** The error of a mean falls with the square root of the number of runs. */
const tolerance = 0.1 * Math.sqrt(1_000 / runs);

it("among 1,000 processes, the mean residue is close to the formula", () => {
  const [table] = gossipResidue.measure({ n: 1_000, runs } as never);
  const [single, ...rows] = table!.rows;
  expect(single![2]).toBeCloseTo(0.96, 2);
  for (const [at, printed] of [0.203, 0.06, 0.02, 0.007, 0.0025].entries()) {
    const [, formula, ...measured] = rows[at]!.map(Number);
    expect(Math.abs(formula! / printed - 1)).toBeLessThan(0.02);
    for (const share of measured) expect(Math.abs(share / formula! - 1)).toBeLessThan(tolerance);
  }
});
