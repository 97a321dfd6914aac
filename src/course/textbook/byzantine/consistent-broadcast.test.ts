import { expect, it } from "vitest";
import { runsOf } from "../../../../test/support/campaigns.ts";
import { runsOf as seeds } from "../../../../test/support/scale.ts";
import { runStory } from "../../../tools/simulator/index.ts";
import { consistentBroadcastScenario } from "./consistent-broadcast.scenario.ts";
import { equivocation } from "./equivocation.story.ts";

it("with signed echoes, all properties hold even if a traitor first echoes a different message", () => {
  const result = runsOf("byzantine/consistent-broadcast", seeds(100, 1_000), { parameters: { echoes: "signed" } });
  expect(result).toEqual({ violated: [], unexercised: [] });
});

it("in the equivocation example, the process that received the conflicting message delivers nothing", () => {
  const { events } = runStory(consistentBroadcastScenario, equivocation).trace;
  expect(events.filter(({ kind }) => kind === "answer")).toMatchObject([{ node: 1, data: [0, "attack"] }]);
});
