import { expect, it } from "vitest";
import { storyIndications } from "../../../../test/support/story-indications.ts";
import { runStory } from "../../../tools/simulator/index.ts";
import { bullyScenario, changRobertsScenario } from "./election.scenario.ts";
import { coordinatorCrashes } from "./election.story.ts";

it("B41: in the bully election, 6 wins after 7 crashes and 4 starts the election", () => {
  const { events } = runStory(bullyScenario, coordinatorCrashes).trace;
  const toFour = events.filter(({ kind, peer }) => kind === "send" && peer === 4);
  expect(toFour.map(({ node, data }) => [node, data])).toEqual([
    [5, { kind: "ok" }],
    [6, { kind: "ok" }],
    [6, { kind: "coordinator" }],
  ]);
  expect(storyIndications(bullyScenario).slice(8)).toEqual([6, 0, 1, 2, 3, 4, 5].map((node) => `p${node} elected [6]`));
});

it("B41: in the ring election, two simultaneous initiators get the same winner", () => {
  expect(storyIndications(changRobertsScenario)).toEqual([3, 0, 1, 2].map((node) => `p${node} elected [3]`));
});
