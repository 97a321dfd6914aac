import { expect, it } from "vitest";
import { bugsOf } from "../../src/course/lab/catalog/bugs.ts";
import { scenarios } from "../../src/course/lab/index.ts";

// This only checks the catalog. Each folder's tests check that its counterexamples and known bugs are found.

const rowsCount = 88;

const gapsOf = (row: number): readonly string[] => {
  const own = scenarios.filter(({ rows }) => rows.includes(row));
  if (own.length === 0) return [`row ${row} has no scenario`];
  // A known bug is also a command that breaks the scenario: `run ID --bug NAME`.
  const bugs = own
    .flatMap(bugsOf)
    .filter(({ equivalent, violates }) => equivalent === undefined && violates.length > 0);
  return bugs.length === 0 ? [`row ${row} has no known bug in ${own.map(({ id }) => id).join(", ")}`] : [];
};

it("every topic of the course has a scenario, and a known bug that breaks it", () => {
  expect(Array.from({ length: rowsCount }, (_, at) => at + 1).flatMap(gapsOf)).toEqual([]);
});
