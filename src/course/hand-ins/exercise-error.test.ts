import { expect, it } from "vitest";
import type { HandInParts } from "../bundler/bundle-files.ts";
import { namesExercise } from "./exercise-error.ts";

const handIn: HandInParts = { files: new Map([["src/raft.ts", ""]]), supplied: [] };

it.each([
  ["process p1 throws: boom (client.ts:12)", true],
  ["process p1 throws: boom (my-raft.ts:12)", true],
  ["process p1 throws: boom (raft.ts:12)", false],
  ["a handler loops forever at client.ts:12 (it was stopped after 5 s)", true],
  ["a handler loops forever at raft.ts:12 (it was stopped after 5 s)", false],
  ["a loop in client.ts:12", true],
  ["a loop in raft.ts:12", false],
  ["process p1 sends to process 9, and the last one is 2", false],
])("blames the exercise only for a line outside the hand-in: %s", (clause, isBlamed) => {
  expect(namesExercise(clause, handIn, "exercise.ts")).toBe(isBlamed);
});
