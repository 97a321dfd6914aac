import { expect, it } from "vitest";
import { runsOf } from "../../../../../test/support/scale.ts";
import { prepare, runCampaign } from "../../../../tools/simulator/index.ts";
import { accessScenario } from "./test-support/access.scenario.ts";

it("refuses exactly what the model refuses, under faults", () => {
  const { verdicts } = runCampaign(prepare(accessScenario), { runs: runsOf(20, 600), shrinkRunsMax: 0 });
  expect(verdicts.filter(({ verdict }) => verdict !== "holds")).toEqual([]);
});
