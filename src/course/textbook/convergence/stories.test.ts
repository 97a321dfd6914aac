import { expect, it } from "vitest";
import { runStory } from "../../../tools/simulator/index.ts";
import { merkleScenario } from "./repair.scenario.ts";
import { resurrection } from "./repair.story.ts";
import { convergenceScenarios } from "./scenarios.ts";

it.each([
  ["multi-value-register", [["tea", "coffee"], ["both"], ["both"]]],
  ["map", [[["milk", "2"]], [["milk", "2"]]]],
  ["sequence", [[..."ABC"], [..."ABC"]]],
  ["read-repair", ["new", { value: "new" }]],
  ["merkle-anti-entropy", [{ value: "new" }, { value: "new" }]],
  ["read-your-writes", ["new"]],
  ["monotonic-reads", ["Lunch?", "Lunch?"]],
  ["monotonic-writes", [{ counter: 1 }, { counter: 2 }]],
  ["writes-follow-reads", ["Lunch?", { counter: 2 }]],
])("the example run of %s ends as its captions say", (name, last) => {
  const scenario = convergenceScenarios.find(({ id }) => id === `convergence/${name}`)!;
  const { trace, violated } = runStory(scenario, scenario.tellingRun!);
  const shown = trace.events.flatMap(({ kind, data }) => (kind === "answer" ? [(data as unknown[])[0]] : []));
  expect(shown.slice(-last.length)).toMatchObject(last);
  expect(violated).toEqual([]);
});

it("B6: once its tombstone has expired, a deleted key comes back", () => {
  expect(runStory(merkleScenario, resurrection).violated).toEqual(["AE2"]);
});
