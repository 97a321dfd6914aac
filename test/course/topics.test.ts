import { expect, it } from "vitest";
import { bugsOf } from "../../src/course/lab/catalog/bugs.ts";
import { topics } from "../../src/course/lab/index.ts";

// This only checks the catalog. Each folder's tests check that its counterexamples and known bugs are found.

it.each(topics.map(({ scenarios }) => [scenarios[0]!.id, scenarios] as const))(
  "the topic of %s has a known bug that breaks a scenario",
  (_id, scenarios) => {
    const bugs = scenarios.flatMap(bugsOf);
    expect(bugs.some(({ equivalent, violates }) => equivalent === undefined && violates.length > 0)).toBe(true);
  },
);
