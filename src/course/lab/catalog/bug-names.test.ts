import { describe, expect, it } from "vitest";
import type { ExpectedCounterexample } from "../../../tools/simulator/index.ts";
import { mutants, scenarios, topics } from "../index.ts";

const bugNames: { readonly [id: string]: string } = Object.assign({}, ...topics.map((topic) => topic.bugNames));

const nameOf = (id: string): string => bugNames[id] ?? id.slice(id.indexOf("/") + 1);

const changedRules = scenarios.flatMap(({ id, counterexamples = [] }) =>
  (counterexamples as readonly ExpectedCounterexample[])
    .filter(({ rules }) => rules !== undefined)
    .map((counterexample) => ({ scenario: id, ...counterexample })),
);

describe("names of known bugs", () => {
  it("every counterexample that changes a rule has a bug name", () => {
    expect(changedRules.filter(({ name }) => name === undefined).map(({ change }) => change)).toEqual([]);
  });

  it("bug names are lower-case words with hyphens", () => {
    const names = [...mutants.map(({ id }) => nameOf(id)), ...changedRules.map(({ name }) => name)];
    expect(names.filter((name) => !/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(name ?? ""))).toEqual([]);
  });

  it("bug names refer only to existing bugs", () => {
    const ids = new Set(mutants.map(({ id }) => id));
    expect(Object.keys(bugNames).filter((id) => !ids.has(id))).toEqual([]);
  });

  it("bug names are unique within a scenario", () => {
    const listed = mutants.map(({ id, scenario }) => `${scenario} ${nameOf(id)}`);
    const own = changedRules.map(({ scenario, name }) => `${scenario} ${name}`);
    expect(new Set(listed).size).toBe(listed.length);
    expect(new Set(own).size).toBe(own.length);
  });

  it("a counterexample and a known bug with the same name change the same rules", () => {
    const shared = changedRules.flatMap((counterexample) => {
      const bug = mutants.find(
        ({ id, scenario }) => scenario === counterexample.scenario && nameOf(id) === counterexample.name,
      );
      return bug === undefined ? [] : [[Object.keys(bug.rules), Object.keys(counterexample.rules!)]];
    });
    expect(shared.length).toBeGreaterThan(0);
    for (const [known, own] of shared) expect(own).toEqual(known);
  });
});
