import { expect, it } from "vitest";
import { searchThatMustHold } from "../../../../../test/support/must-hold.ts";
import { runsOf } from "../../../../../test/support/scale.ts";
import { prepare } from "../../../../tools/simulator/index.ts";
import { accessScenario } from "./test-support/access.scenario.ts";

it("refuses exactly what the model refuses, under faults", () => {
  const { verdicts } = searchThatMustHold(prepare(accessScenario), { runs: runsOf(20, 600), shrinkRunsMax: 0 });
  expect(verdicts.filter(({ verdict }) => verdict !== "holds")).toEqual([]);
});
