import { expect, it } from "vitest";
import { findScenario } from "../../src/course/lab/index.ts";
import { at } from "../../src/tools/checkers/index.ts";
import { neverCheckedClause, noPremiseClause } from "../../src/tools/simulator/scenario/never-checked.ts";
import { prepare } from "../../src/tools/simulator/scenario/prepare.ts";

const prepared = prepare(findScenario("consensus/raft-figure-2")!);

it("accepts the path of a raw link that has a named channel", () => {
  expect(neverCheckedClause(prepared, "OneVote")).toBe(noPremiseClause);
});

it("lists the paths if a property observes a misspelt port", () => {
  const properties = prepared.setup.properties.map((one) => at("log.lnks", one));
  const misspelt = { ...prepared, setup: { ...prepared.setup, properties } };
  expect(neverCheckedClause(misspelt, "OneVote")).toContain('paths: "" (the top), "log", "log.links"');
});
