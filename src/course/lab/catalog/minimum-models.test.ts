import { expect, it } from "vitest";
import type { Outcome } from "../../../tools/checkers/index.ts";
import { nextStep, type SearchedStep, weakestOf } from "./minimum-models.ts";

it.each<[readonly Outcome[], string | undefined]>([
  [["violated", "holds", "holds"], "0 asynchronous"],
  [["holds", "violated", "violated"], "1 eventually-synchronous"],
  [["holds", "violated", "holds"], "1 asynchronous"],
  [["holds", "holds", "holds", "violated"], "2 asynchronous"],
  [["violated", "violated"], undefined],
  [["holds", "unknown"], undefined],
  [["unknown"], undefined],
])("after the verdicts %j, the search ends and reports %s as the weakest model", (verdicts, expected) => {
  const problem = { name: "a problem", scenario: "any/scenario" };
  const steps: SearchedStep[] = [];
  for (const verdict of verdicts) steps.push({ ...nextStep(problem, steps)!, verdict });
  expect(nextStep(problem, steps)).toBeUndefined();
  const weakest = weakestOf(steps);
  expect(weakest && `${weakest.f} ${weakest.model.timing}`).toBe(expected);
});
