import { describe, expect, it } from "vitest";
import type { Scenario } from "../../simulate/index.ts";
import { scenarios } from "../index.ts";
import { findInCourse } from "./find-in-course.ts";
import { course } from "./index.ts";

const concepts = course.flatMap((chapter) => chapter.concepts);
const ids = (scenarios as unknown as readonly Scenario[]).map(({ id }) => id);
const found = (words: string): readonly string[] =>
  (findInCourse(words).scenarios as unknown as readonly Scenario[]).map(({ id }) => id);

describe("the course", () => {
  it("lists each concept once", () => {
    const names = concepts.map(({ name }) => name);
    expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
  });

  it("names only scenarios that exist", () => {
    const named = concepts.flatMap(({ scenarios: own = [], alsoIn = [] }) => [...own, ...alsoIn]);
    expect(named.filter((id) => !ids.includes(id))).toEqual([]);
  });

  it("lists every scenario (add a new one to a concept in src/lab/course)", () => {
    const taught = concepts.flatMap((concept) => concept.scenarios ?? []);
    expect(ids.filter((id) => !taught.includes(id) && !id.endsWith("-of-four"))).toEqual([]);
  });
});

describe("course search", () => {
  it.each([
    ["two generals", ["generals/two"]],
    ["Two-Generals", ["generals/two"]],
    ["twogenerals", ["generals/two"]],
    ["two genrals", ["generals/two"]],
    ["two-phase commit", ["commit/two-phase", "commit/cooperative-termination"]],
    ["2PC", ["commit/two-phase", "commit/cooperative-termination"]],
    ["vector clocks", ["clocks/vector", "clocks/moon"]],
    ["byzantine-generals", ["byzantine/oral-messages"]],
    ["tcp", ["links/session"]],
    ["consensus/paxs", ["consensus/paxos"]],
  ])('a search for "%s" finds its scenarios', (words, expected) => {
    expect(found(words)).toEqual(expected);
  });

  it("a search for split-brain finds the scenarios on leases, elections and Raft", () => {
    expect(found("split-brain")).toEqual([
      "detectors/leader-election",
      "clocks/lease",
      "mutex/fencing",
      "consensus/raft-lease",
    ]);
  });

  it("a search for a folder name finds all of its scenarios, in course order", () => {
    expect(found("Clocks").toSorted()).toEqual(ids.filter((id) => id.startsWith("clocks/")).toSorted());
    expect(found("clocks")[0]).toBe("clocks/stopwatch");
    expect(found("raft/course")).toContain("raft/course/figure-8");
  });

  it("a search also finds a concept that has no scenario", () => {
    expect(findInCourse("hash ring")).toMatchObject({ scenarios: [], concepts: [{ name: "Consistent hashing" }] });
  });

  it.each(["xyzzy", "", "  ", "-"])("a search for %j finds nothing", (words) => {
    expect(findInCourse(words)).toEqual({ scenarios: [], concepts: [] });
  });
});
