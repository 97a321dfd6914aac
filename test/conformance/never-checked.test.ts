import { expect, it } from "vitest";
import { at } from "../../src/check/index.ts";
import { findScenario } from "../../src/lab/index.ts";
import { neverCheckedClause, noPremiseClause } from "../../src/simulate/scenario/never-checked.ts";
import { prepare } from "../../src/simulate/scenario/prepare.ts";

const prepared = prepare(findScenario("consensus/raft-figure-2")!);

it("accepts the path of a raw link that has a named channel", () => {
  expect(neverCheckedClause(prepared, "OneVote")).toBe(noPremiseClause);
});

it("lists the paths if a property observes a misspelt port", () => {
  const properties = prepared.setup.properties.map((one) => at("log.lnks", one));
  const misspelt = { ...prepared, setup: { ...prepared.setup, properties } };
  expect(neverCheckedClause(misspelt, "OneVote")).toContain('paths: "" (the top), "log", "log.links"');
});
