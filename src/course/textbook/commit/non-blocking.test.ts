import { describe, expect, it } from "vitest";
import { answersOfStory } from "../../../../test/support/answers.ts";
import { paxosCommitScenario } from "./paxos-commit.scenario.ts";
import { threePhaseCommitScenario } from "./three-phase-commit.scenario.ts";
import { splitDecision } from "./three-phase-commit.story.ts";

describe("B19, the coordinator crashes after all have voted yes", () => {
  it("three-phase commit aborts if the coordinator crashes after all have voted yes", () => {
    expect(answersOfStory(threePhaseCommitScenario, "decide")).toEqual([
      'participant 1 1,"abort"',
      'participant 2 1,"abort"',
    ]);
  });

  it("Paxos Commit commits if the coordinator crashes after all have voted yes", () => {
    expect(answersOfStory(paxosCommitScenario, "decide")).toEqual(
      ["acceptor 2", "participant 1", "participant 2"].map((name) => `${name} 1,"commit"`),
    );
  });
});

it("in a partition one side of three-phase commit commits, and the other aborts", () => {
  expect(answersOfStory(threePhaseCommitScenario, "decide", splitDecision)).toEqual([
    'coordinator 1,"commit"',
    'participant 1 1,"commit"',
    'participant 2 1,"abort"',
  ]);
});
