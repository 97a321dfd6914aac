// The tests stretch their faults to a hand-in's own timeouts.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { loadHandIn } from "../../src/course/hand-ins/load-hand-in.ts";
import { findExercise } from "../../src/course/lab/exercises/index.ts";
import { seeded } from "../../src/model/index.ts";
import { prepare } from "../../src/tools/simulator/index.ts";
import { drawFrom } from "../../src/tools/simulator/scenario/workload.ts";
import { scratchFolder } from "../e2e/cli/command.ts";
import { casesOf, variedFiles, writeFiles } from "./cases.ts";

const folder = scratchFolder();
afterAll(() => rmSync(folder, { recursive: true }));

/** The fault window of 200 runs of a style's test `all-faults`, as multiples of the window that the task suggests. */
const scalesOf = async (name: string, style: string, suggestedMs: number): Promise<readonly number[]> => {
  const variation = (await casesOf({ name })).styles!.find((one) => one.name === style)!;
  const path = writeFiles(join(folder, name), variedFiles(name, variation));
  const { scenario } = await loadHandIn(findExercise(name)!, path, undefined);
  const { setup } = prepare(scenario, { test: "all-faults" });
  const variants = Array.from({ length: 200 }, (_, at) => ({ ...setup, ...setup.swarm!(drawFrom(seeded(at + 1))) }));
  // A planned schedule has a window of its own.
  return variants.filter(({ plan }) => plan === undefined).map(({ windowMs }) => windowMs! / suggestedMs);
};

it.each([
  ["raft", "has ten times the suggested timeouts", 2_400],
  ["paxos", "retries only after seconds", 300],
  ["two-phase-commit", "waits five seconds for the votes", 1_000],
])("%s stretches three of four runs for a solution that %s", async (name, style, suggestedMs) => {
  const scales = await scalesOf(name, style, suggestedMs);
  const usual = scales.filter((scale) => scale <= 1);
  expect(usual.length / scales.length).toBeCloseTo(0.25, 1);
  expect(Math.min(...scales.filter((scale) => scale > 1))).toBeGreaterThan(5);
});

it("key-value stretches its runs for a slow Raft", async () => {
  const scales = await scalesOf("key-value", "runs on a Raft with the longest timeouts", 2_000);
  expect(Math.min(...scales)).toBeGreaterThan(3);
});
