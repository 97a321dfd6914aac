import { describe, expect, it } from "vitest";
import { mutantsAreFound } from "../../../../../test/conformance/mutants.ts";
import { answersIn, failuresIn } from "../../../../../test/support/outcomes.ts";
import { runsOf } from "../../../../../test/support/scale.ts";
import { prepare, runStory } from "../../../../tools/simulator/index.ts";
import { ledPaxosScenario } from "../paxos/led-paxos.scenario.ts";
import { consensusScenarios } from "../scenarios.ts";
import { proposes, receives, scenes } from "../story-steps.setup.ts";
import {
  floodingScenario,
  hierarchicalScenario,
  uniformFloodingScenario,
  uniformHierarchicalScenario,
} from "./fail-stop.scenario.ts";
import { decidesAlone, overlappingRounds, smallestWins } from "./fail-stop.story.ts";
import { failStopMutants } from "./known-bugs.ts";

mutantsAreFound(failStopMutants, consensusScenarios);

describe("B27: the proposals are z, x and y", () => {
  it("flooding consensus decides the smallest proposal", () => {
    expect(answersIn(runStory(floodingScenario, smallestWins).trace)).toEqual(["p0: x", "p1: x", "p2: x"]);
  });

  it("hierarchical consensus decides the first process's proposal", () => {
    const steps = [
      proposes(0, "z"),
      proposes(1, "x"),
      proposes(2, "y"),
      receives(1, "decided", 0),
      receives(2, "decided", 0, 1),
    ];
    const { trace } = runStory(hierarchicalScenario, { title: "", scenes: scenes(["", ...steps]) });
    expect(answersIn(trace)).toEqual(["p0: z", "p1: z", "p2: z"]);
  });

  it("if one process decides and crashes before the others learn its value, only uniform agreement is violated", () => {
    const { trace, violated } = runStory(hierarchicalScenario, decidesAlone);
    expect(answersIn(trace)).toEqual(["p0: z", "p1: x", "p2: x"]);
    expect(violated).toEqual(["UC4"]);
  });
});

it("B28: consensus on an eventually perfect detector is uniform", () => {
  const prepared = prepare(ledPaxosScenario, {}, { timing: "eventually-synchronous" });
  expect(failuresIn(prepared, runsOf(20, 1_000))).toEqual([]);
});

it("regular flooding disagrees if one crash loses the messages of two rounds", () => {
  expect(runStory(floodingScenario, overlappingRounds).violated).toEqual(["C4"]);
});

it("the algorithms other than regular flooding tolerate four crashes among five processes", () => {
  for (const scenario of [hierarchicalScenario, uniformFloodingScenario, uniformHierarchicalScenario])
    expect(failuresIn(prepare(scenario, { n: 5, f: 4 }), runsOf(20, 1_000))).toEqual([]);
});
