import { expect, it } from "vitest";
import { runsOf } from "../../../test/support/campaigns.ts";
import { runsOf as seeds } from "../../../test/support/scale.ts";
import { runStory } from "../../simulate/index.ts";
import { consistentBroadcastScenario } from "./consistent-broadcast.scenario.ts";
import { equivocation } from "./equivocation.story.ts";

it("signed echoes make a certificate although a traitor first echoes another message", () => {
  const result = runsOf("byzantine/consistent-broadcast", seeds(100, 1_000), { parameters: { echoes: "signed" } });
  expect(result).toEqual({ violated: [], unexercised: [] });
});

it("in the example run, the process that got the other message delivers nothing", () => {
  const { events } = runStory(consistentBroadcastScenario, equivocation).trace;
  expect(events.filter(({ kind }) => kind === "answer")).toMatchObject([{ node: 1, data: [0, "attack"] }]);
});
