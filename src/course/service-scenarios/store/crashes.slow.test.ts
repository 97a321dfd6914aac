import { expect, it } from "vitest";
import { fixedAndFreshSeeds, runsOf } from "../../../../test/support/scale.ts";
import type { NodeMachine } from "../../../model/index.ts";
import { type Fault, type Prepared, prepare, runOnce } from "../../../tools/simulator/index.ts";
import { storeScenario } from "./all-commands/store.scenario.ts";

const usual = prepare(storeScenario, { replicas: 1, clients: 2, calls: 8 });
const { swarm, ...setup } = usual.setup;
const withOnly = (...plan: Fault[]): Prepared => ({ ...usual, setup: { ...setup, faults: { candidates: [] }, plan } });

/** The times of the replica's steps that write, remove or sync anything, in its log or its files. */
const timesOfWrites = (seed: number): readonly number[] => {
  const events = new Set<number>();
  let before = "";
  const afterStep = (event: number, node: number, machine: unknown): void => {
    if (node !== 0) return;
    const { host, issued, gate } = machine as NodeMachine;
    const files = host.files!()!;
    const now = [issued, gate.durable, files.synced, files.names().map((name) => files.lengthOf(name))].join();
    if (now !== before) events.add(event);
    before = now;
  };
  const { trace } = runOnce(withOnly(), { kind: "seed", seed, edits: [] }, { afterStep, trace: true });
  return [...new Set(trace!.events.filter(({ id }) => events.has(id)).map(({ at }) => at))];
};

it("a single replica follows the model after a crash at each of its writes and syncs", () => {
  const seen = new Set<string>();
  for (const seed of fixedAndFreshSeeds(runsOf(1, 40)))
    for (const writtenAt of timesOfWrites(seed)) {
      const at = writtenAt + 0.001;
      const crash: Fault = { kind: "crash", node: 0, at, recoverAt: at + 5 };
      const { violations, overdue, struck, marks } = runOnce(withOnly(crash), { kind: "seed", seed, edits: [] });
      expect({ seed, at, violations, overdue }).toEqual({ seed, at, violations: [], overdue: [] });
      for (const name of [...struck.keys(), ...marks.keys()]) seen.add(name);
    }
  expect([...seen]).toEqual(
    expect.arrayContaining(["file torn", "file set back", expect.stringContaining("a restored snapshot")]),
  );
});
