import { expect, it } from "vitest";
import { conformance } from "../../../../test/conformance/suite.ts";
import { prepare, runCampaign } from "../../../tools/simulator/index.ts";
import { fallaciesScenarios } from "./scenarios.ts";

conformance(fallaciesScenarios);

it.each([
  ["reliable", {}],
  ["latency", { region: "Frankfurt" }],
  ["bandwidth", { bandwidth: 0 }],
  ["secure", {}],
  ["topology", { moves: false }],
  ["administrator", { administrators: 1 }],
  ["transport-cost", { budgetBytes: 1_000_000 }],
  ["homogeneous", { server: "little-endian" }],
])("the bug of fallacies/%s is harmless if the fallacy's assumption holds", (name, set) => {
  const scenario = fallaciesScenarios.find(({ id }) => id === `fallacies/${name}`)!;
  const prepared = prepare(scenario, set, { network: "reliable" }, { rules: scenario.counterexamples![0]!.rules! });
  const { verdicts } = runCampaign(prepared, { runs: 20 });
  expect(new Set(verdicts.map(({ verdict }) => verdict))).toEqual(new Set(["holds"]));
});
