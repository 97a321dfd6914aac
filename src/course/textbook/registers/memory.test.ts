import { describe, expect, it } from "vitest";
import { runsOf } from "../../../../test/support/campaigns.ts";
import { runsOf as seeds } from "../../../../test/support/scale.ts";
import { runStory } from "../../../tools/simulator/index.ts";
import { sequentialMemoryScenario } from "./memory.scenario.ts";
import { dekkerFails, staleButSequential } from "./memory.story.ts";

describe("shared memory by broadcast", () => {
  it("B45: a stale read violates linearizability, but not the weaker consistency models", () => {
    const story = { ...staleButSequential, parameters: { claim: "linearizable" } };
    expect(runStory(sequentialMemoryScenario, story).violated).toEqual(["LIN"]);
  });

  it("B45: if both Dekker processes miss each other's flag, only sequential consistency is violated", () => {
    expect(runStory(sequentialMemoryScenario, dekkerFails).violated).toEqual(["DSM2"]);
  });

  it.each([
    { fast: "writes" },
    { fast: "writes", program: "dekker" },
    { program: "iriw" },
    { order: "causal", claim: "causal" },
    { order: "fifo", claim: "pram" },
  ])("shared memory satisfies its claimed consistency model with %j", (parameters) => {
    expect(runsOf("registers/sequential-consistency", seeds(20, 1_000), { parameters })).toEqual({
      violated: [],
      unexercised: [],
    });
  });
});
