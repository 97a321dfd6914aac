import { describe, expect, it } from "vitest";
import { runStory, type StoryResult } from "../../../tools/simulator/index.ts";
import { hexagonRuns } from "./hexagon.story.ts";
import { oralMessagesScenario } from "./oral-messages.scenario.ts";

/** The messages that a general receives in a run. */
const viewOf = ({ trace }: StoryResult, general: number): readonly unknown[] =>
  trace.events.flatMap(({ kind, node, peer, data }) => (kind === "deliver" && node === general ? [[peer, data]] : []));

describe("the hexagon argument", () => {
  const [first, second, third] = hexagonRuns.map((run) => runStory(oralMessagesScenario, run)) as [
    StoryResult,
    StoryResult,
    StoryResult,
  ];

  it("general g2 can't distinguish runs 1 and 3, and general g3 can't distinguish runs 2 and 3", () => {
    expect(viewOf(first, 1)).toHaveLength(2);
    expect(viewOf(first, 1)).toEqual(viewOf(third, 1));
    expect(viewOf(second, 2)).toHaveLength(2);
    expect(viewOf(second, 2)).toEqual(viewOf(third, 2));
  });

  it("oral messages with three generals violates IC2 in run 1", () => {
    expect([first, second, third].map(({ violated }) => violated)).toEqual([["IC2"], [], []]);
  });
});
