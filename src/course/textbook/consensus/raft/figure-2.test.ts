import { expect, it } from "vitest";
import { mutantsAreFound } from "../../../../../test/conformance/mutants.ts";
import { failuresIn } from "../../../../../test/support/outcomes.ts";
import { prepare } from "../../../../tools/simulator/index.ts";
import { figure2Scenario } from "./figure-2.scenario.ts";
import { figure2Mutants } from "./known-bugs.ts";

mutantsAreFound(figure2Mutants, [figure2Scenario]);

it("a single server commits an entry only when it is on its disk", () => {
  expect(failuresIn(prepare(figure2Scenario, { n: 1, f: 0 }), 20)).toEqual([]);
});

it("servers elect a leader although a message takes longer than the first election timeout", () => {
  expect(failuresIn(prepare(figure2Scenario, { delayMsMin: 80, delayMsMax: 90, operations: 1 }), 3)).toEqual([]);
});
