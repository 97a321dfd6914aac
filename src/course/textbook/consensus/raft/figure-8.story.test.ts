import { describe, expect, it } from "vitest";
import { runStory, type TellingRun } from "../../../../tools/simulator/index.ts";
import { figure2Scenario } from "./figure-2.scenario.ts";
import { figure8Story, splitVote, staleLeader } from "./figure-8.story.ts";

/** The elections and commits of a story, in order. */
const indicated = (story: TellingRun): readonly string[] =>
  runStory(figure2Scenario, story).trace.events.flatMap(({ kind, node, path, name, data }) => {
    if (kind !== "indication" || path !== "log") return [];
    const [first, term] = data as readonly number[];
    const server = `s${node! + 1}`;
    return name === "elected" ? `${server} leads in term ${first}` : `${server} commits ${first} of term ${term}`;
  });

describe("the stories of figure 2", () => {
  it("after a split vote, no server leads in term 1 and s2 leads in term 2", () => {
    expect(indicated(splitVote)).toEqual(["s2 leads in term 2"]);
  });

  it("a stale leader commits nothing, and the leader of the next term commits", () => {
    expect(indicated(staleLeader)).toEqual(["s1 leads in term 1", "s2 leads in term 2", "s2 commits 1 of term 2"]);
  });

  it("in figure 8, none of the three leaders commits an entry of an earlier term", () => {
    expect(indicated(figure8Story)).toEqual([
      "s1 leads in term 1",
      "s3 leads in term 2",
      "s1 leads in term 3",
      "s3 leads in term 4",
    ]);
  });
});
