import { expect, it } from "vitest";
import { prepare, runCampaign } from "../../../tools/simulator/index.ts";
import { quorumsScenario } from "./regular-register.scenario.ts";

it.each([
  { R: 1, W: 2, stale: false },
  { R: 1, W: 1, stale: true },
])("with n = 2, R = $R and W = $W, a stale read is possible exactly if R + W ≤ n", ({ R, W, stale }) => {
  const { verdicts } = runCampaign(prepare(quorumsScenario, { n: 2, R, W, writes: 1, reads: 1, pauseMsMax: 0 }), {
    exhaustive: true,
    crashesMax: 0,
    lossesMax: 0,
    cover: "outside",
  });
  const validity = verdicts.find(({ property }) => property === "ONRR2");
  expect(validity?.verdict).toBe(stale ? "violated" : "holds");
  expect(validity?.strength.by).toBe(stale ? "counterexample" : "exhaustive");
  expect(validity?.exercised).toBeGreaterThan(0);
});
