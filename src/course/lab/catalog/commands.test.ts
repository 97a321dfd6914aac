import { describe, expect, it } from "vitest";
import { readCommand } from "../../../../test/support/read-command.ts";
import { counterexampleCommand } from "../../../tools/reports/text/counterexample-command.ts";
import { type ExpectedCounterexample, prepare, type Scenario } from "../../../tools/simulator/index.ts";
import { scenarios } from "../index.ts";
import { bugsOf } from "./bugs.ts";

describe("the command of a counterexample", () => {
  it.each(scenarios.map((one) => [(one as unknown as Scenario).id, one] as const))(
    "each counterexample of %s has a command that selects its settings or its bug",
    (id, scenario) => {
      for (const counterexample of ((scenario as unknown as Scenario).counterexamples ??
        []) as readonly ExpectedCounterexample[]) {
        const command = counterexampleCommand(id, counterexample);
        expect(command).toMatch(new RegExp(`^run ${id} `));
        const { model, parameters, bug } = readCommand(command);
        const known = bugsOf(scenario).find(({ name }) => name === bug);
        expect(known === undefined).toBe(counterexample.rules === undefined);
        if (known !== undefined) continue;
        const asked = prepare(scenario, parameters, model);
        const stated = prepare(scenario, counterexample.parameters, counterexample.model);
        expect([asked.parameters, asked.model]).toEqual([stated.parameters, stated.model]);
      }
    },
  );

  it("quotes arguments with spaces", () => {
    expect(counterexampleCommand("a/b", { parameters: { clock: "time of day" }, model: { nodes: "byzantine" } })).toBe(
      'run a/b --nodes byzantine --set "clock=time of day"',
    );
  });
});
