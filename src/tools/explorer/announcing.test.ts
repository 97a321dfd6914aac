import { expect, it } from "vitest";
import { findScenario } from "../../course/lab/index.ts";
import { prepare } from "../simulator/index.ts";
import { explore } from "./explore.ts";
import type { ExploreOptions } from "./explore-options.ts";

it.each<[string, ExploreOptions]>([
  ["without a reduction", {}],
  ["with a sampled reduction", { reduction: { stepsMax: 0, triedMax: 10 } }],
])("a search that keeps going reports each violation once, before it ends: %s", (_title, options) => {
  const prepared = prepare(findScenario("mutex/central")!, { n: 2, entries: 2 }, { network: "fair-loss" });
  const calls: string[] = [];
  const { counterexamples } = explore(prepared, {
    ...options,
    goesOn: true,
    statesMax: 600,
    progress: () => calls.push("progress"),
    onViolation: (property) => calls.push(property),
  });
  expect(counterexamples.size).toBeGreaterThan(0);
  expect(calls.filter((call) => call !== "progress").toSorted()).toEqual([...counterexamples.keys()].toSorted());
  expect(calls.at(-1)).toBe("progress");
});
