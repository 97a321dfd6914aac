import { expect, it } from "vitest";
import { findScenario } from "../../../course/lab/index.ts";
import { type Fault, prepare, runOnce, saveRun } from "../index.ts";

const prepared = prepare(findScenario("consensus/paxos")!);
const crash = (node: number, at: number): Fault => ({ kind: "crash", node, at, recoverAt: at + 1 });
const runWith = (plan: readonly Fault[]) => {
  const setup = { ...prepared.setup, plan: [crash(0, 5)], swarm: () => ({ plan }) };
  return runOnce({ ...prepared, setup }, { kind: "seed", seed: 1, edits: [] });
};

it("a plan that the swarm draws is added to the scenario's", () => {
  expect(runWith([crash(1, 7)]).plan).toEqual(expect.arrayContaining([crash(0, 5), crash(1, 7)]));
});

it("a drawn plan that names no process is refused", () => {
  expect(() => runWith([crash(99, 7)])).toThrow("a fault names process 99");
});

it("a run with more processes than the setup is not saved as steps", () => {
  const setup = {
    ...prepared.setup,
    swarm: () => ({ processes: [...prepared.setup.processes, prepared.setup.processes[0]!] }),
  };
  expect(() => saveRun({ ...prepared, setup }, { kind: "seed", seed: 1, edits: [] }, "C4")).toThrow("more processes");
});
