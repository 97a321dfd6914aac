import { expect, it } from "vitest";
import { settingsOf } from "../../../test/support/described-setup.ts";
import { shortJson } from "../../../test/support/short-json.ts";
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

// A scenario that loses a property or a fault still holds, so no search would notice.
it("each scenario has the stored model, parameters, faults and properties", () => {
  const texts = scenarios.map((scenario) => {
    const { id: scenarioId, parameters } = scenario as unknown as Scenario;
    const { setup, model } = prepare(scenario);
    const defaults = Object.entries(parameters).map(([name, one]) => `${name}=${shortJson(one.default)}`);
    const ids = setup.properties.map(({ id, kind }) => (kind === "liveness" ? `${id} (liveness)` : id));
    const head = [`${scenarioId}:`, ...Object.values(model), ...defaults].join(" ");
    return `${head}\n  ${settingsOf(setup)}\n  ${ids.join(", ")}\n`;
  });
  return expect(texts.join("")).toMatchFileSnapshot("../../../test/course/golden/scenarios.golden.txt");
});
