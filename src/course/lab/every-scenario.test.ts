import { expect, it } from "vitest";
import { prepare, runOnce, type Scenario, searchedSource } from "../../tools/simulator/index.ts";
import { scenarios } from "./index.ts";

// The conformance tests of the costly protocols are in the slow tier. This shows at once if a change breaks one entirely.
it.each(scenarios.map((scenario) => [(scenario as unknown as Scenario).id, scenario] as const))(
  "%s holds in a plain and in a harsh run",
  (_id, scenario) => {
    const prepared = prepare(scenario);
    for (const seed of [1, 2]) {
      const { violations, events } = runOnce(prepared, searchedSource(seed), {
        laws: { rebuild: false, freeze: false },
      });
      expect(violations).toEqual([]);
      expect(events).toBeGreaterThan(0);
    }
  },
);
