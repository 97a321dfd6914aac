import { expect, it } from "vitest";
import { prepare, type RunResult, runCampaign, runOnce, searchedSource } from "../../tools/simulator/index.ts";
import { runSaved, saveRun, stepsOf, writeSavedRun } from "../../tools/simulator/replay/saved-run.ts";
import { runSteps } from "../../tools/simulator/replay/scripted-run.ts";
import { bugsOf, knownBugs } from "./catalog/bugs.ts";
import { findScenario } from "./index.ts";

const eventsOf = ({ trace }: RunResult) => trace!.events.map(({ kind, node, name, path }) => [kind, node, name, path]);

it.each([
  ["a pause ends at a fraction of a microsecond", "consensus/raft-figure-2", 22],
  ["two modules receive equal messages", "byzantine/pbft", 2],
])("replaying a run from its saved steps gives the same events if %s", (_, id, seed) => {
  const prepared = prepare(findScenario(id)!);
  const source = { kind: "seed", seed, edits: [] } as const;
  const repeated = runSteps(prepared, stepsOf(prepared, source), true, { trace: true }).result;
  expect(eventsOf(repeated)).toEqual(eventsOf(runOnce(prepared, source, { trace: true })));
});

it("saved steps use the trace's channel names, even if processes have different stacks", () => {
  const prepared = prepare(findScenario("service/forwarded")!);
  const source = { kind: "seed", seed: 1, edits: [] } as const;
  const last = prepared.setup.processes.length - 1;
  const { name } = prepared.setup.processes[last]!;
  const named = stepsOf(prepared, source).steps.flatMap((step) =>
    step.step === "receive" && step.process === name ? [step.channel] : [],
  );
  const delivered = runOnce(prepared, source, { trace: true }).trace!.events.filter(
    ({ kind, node }) => kind === "deliver" && node === last,
  );
  expect(named.length).toBeGreaterThan(0);
  expect(new Set(named)).toEqual(new Set(delivered.map(({ path }) => path)));
});

it("a violation that follows that of an invariant can be saved, and its steps show it again", () => {
  const paxos = findScenario("consensus/paxos-safety")!;
  const { rules } = bugsOf(paxos).find(({ id }) => id === "paxos/P1")!;
  const buggy = { ...paxos, setup: (values: never, model: never) => paxos.setup(values, model, rules as never) };
  const prepared = prepare(buggy);
  const { source } = runCampaign(prepared, { first: "C4", shrinkRunsMax: 50 }).counterexamples.get("C4")!;
  const violated = runSaved(buggy, writeSavedRun(saveRun(prepared, source, "C4"))).map(({ property }) => property);
  expect(violated.indexOf("C4")).toBeGreaterThan(0);
});

it.each([
  ["a client waits for each answer", "register/A4"],
  ["a harsh run has a faster disk", "commit/T4"],
])("violating runs can be saved if %s, and their steps pass once the bug is fixed", (_, bug) => {
  const { scenario, rules, parameters, violates } = knownBugs().find(({ id }) => id === bug)!;
  const correct = findScenario(scenario)!;
  const prepared = prepare(correct, parameters, {}, { rules });
  const found = Array.from({ length: 400 }, (_, at) => searchedSource(at + 1))
    .map((source) => ({ source, property: runOnce(prepared, source).violations[0]?.property }))
    .filter(({ property }) => violates.includes(property!))
    .slice(0, 4);
  expect(found.length).toBeGreaterThan(1);
  for (const { source, property } of found)
    expect(runSaved(correct, writeSavedRun(saveRun(prepared, source, property!)), { skips: true })).toEqual([]);
});
