import { expect, it } from "vitest";
import { type AnyScenario, prepare, runCampaign } from "../../../tools/simulator/index.ts";
import { floodingScenario } from "./fail-stop/fail-stop.scenario.ts";
import { viewstampedScenario } from "./log/viewstamped.scenario.ts";

it.each<[string, AnyScenario, { readonly [name: string]: unknown }, string, string]>([
  ["Viewstamped Replication without a disk", viewstampedScenario, { diskless: true }, "LOG1", "violated"],
  ["the same with five replicas", viewstampedScenario, { diskless: true, n: 5 }, "LOG1", "unknown"],
  ["Viewstamped Replication with a disk", viewstampedScenario, {}, "LOG1", "holds"],
  ["flooding with three crashes", floodingScenario, { n: 5, f: 3 }, "C4", "violated"],
])("a known counterexample decides the verdict on agreement: %s", (_title, scenario, set, id, due) => {
  const { verdicts } = runCampaign(prepare(scenario, set), { runs: 5, shrinkRunsMax: 0 });
  expect(verdicts.find(({ property }) => property === id)?.verdict).toBe(due);
});

it("the verdict names the story that shows a violation", () => {
  const { verdicts } = runCampaign(prepare(viewstampedScenario, { diskless: true }), { runs: 1, shrinkRunsMax: 0 });
  expect(verdicts.find(({ property }) => property === "LOG1")).toMatchObject({
    story: "forgotten-view-change",
    clause: expect.stringContaining("--story forgotten-view-change"),
  });
});
