import { describe, expect, it } from "vitest";
import { prepare, runOnce, searchedSource } from "../../../tools/simulator/index.ts";
import { findScenario } from "../index.ts";
import { bugsOf, knownBugs } from "./bugs.ts";

/** Returns a seed whose run in a search reveals a bug, or undefined. */
const seedThatShows = (id: string, bug: string, seedsMax: number): number | undefined => {
  const scenario = findScenario(id)!;
  const { rules, parameters = {}, model = {}, violates } = bugsOf(scenario).find(({ name }) => name === bug)!;
  const prepared = prepare(scenario, parameters, model, { rules, mutant: bug });
  for (let seed = 1; seed <= seedsMax; seed++) {
    const { violations } = runOnce(prepared, searchedSource(seed), { stopAtViolation: false, cover: "outside" });
    if (violations.some(({ property }) => violates.includes(property))) return seed;
  }
  return undefined;
};

describe("known bugs of a scenario", () => {
  it.each([
    ["a leader that commits entries of earlier terms by counting replicas", "consensus/raft-safety", "figure-8"],
    ["an acceptor that compares with greater or equal", "consensus/paxos", "greater-or-equal"],
    ["a vote that is not stored", "consensus/raft-safety", "volatile-vote"],
  ])("the known bug %s is found within 300 runs", (_what, scenario, bug) => {
    expect(seedThatShows(scenario, bug, 300)).toBeGreaterThan(0);
  });

  it("known bugs have no settings of their own but the numbers of processes", () => {
    const counts = ["n", "f", "replicas", "spares", "clients", "participants", "proposers"];
    const own = knownBugs().flatMap(({ id, parameters = {} }) =>
      Object.keys(parameters).flatMap((name) => (counts.includes(name) ? [] : [`${id}: ${name}`])),
    );
    expect(own).toEqual([]);
  });

  it("known bugs have unique names and at least one changed line", () => {
    const names = knownBugs().map(({ scenario, name }) => `${scenario} ${name}`);
    expect(new Set(names).size).toBe(names.length);
    expect(
      knownBugs().filter(({ changes }) => changes.length === 0),
      "run `npm run renew`",
    ).toEqual([]);
  });
});
