import { describe, expect, it } from "vitest";
import { mutantsAreFound } from "../../../../test/conformance/mutants.ts";
import { conformance } from "../../../../test/conformance/suite.ts";
import { fixedAndFreshSeeds, runsOf } from "../../../../test/support/scale.ts";
import { pbftMutants } from "../../../course/service-scenarios/pbft/known-bugs.ts";
import { pbftScenario } from "../../../course/service-scenarios/pbft/register.scenario.ts";
import { prepare, runOnce } from "../../../tools/simulator/index.ts";

conformance([pbftScenario], { seeds: runsOf(40, 1_000) });
mutantsAreFound(pbftMutants, [pbftScenario]);

it("makes progress if every message takes about as long as the first timeout", () => {
  const prepared = prepare(pbftScenario, { f: 0, clients: 1, operations: 2, delayMsMin: 100, delayMsMax: 150 });
  const edits = [{ name: "swarm/request timeout", which: 0, count: 0, value: 0 }];
  const run = runOnce(prepared, { kind: "seed", seed: 1, edits }, { trace: true, eventsMax: 20_000 });
  expect(run.trace!.events.filter(({ name }) => name === "returned")).toHaveLength(2);
});

it("doubles its timeout even if each new view drops the waiting requests", () => {
  const prepared = prepare(pbftScenario, { f: 0, clients: 1, operations: 1, delayMsMin: 8, delayMsMax: 10 });
  const edits = [
    { name: "swarm/codes", which: 0, count: 0, value: 1 },
    { name: "swarm/request timeout", which: 0, count: 0, value: 4 },
  ];
  const { trace } = runOnce(prepared, { kind: "seed", seed: 1, edits }, { trace: true, eventsMax: 10_000 });
  expect(trace!.events.filter(({ name }) => name === "enters view").length).toBeGreaterThan(4);
  expect(trace!.events.filter(({ name }) => name === "returned")).toHaveLength(1);
});

describe("a replica that lies as long as it runs", () => {
  it.each(["orders", "certificates", "results", "twins"])(
    "a replica that always lies (lies=%s) causes no violation",
    (lies) => {
      const prepared = prepare(pbftScenario, { lies, clients: 1 });
      let viewChanges = 0;
      for (const seed of fixedAndFreshSeeds(8)) {
        const run = runOnce(prepared, { kind: "seed", seed, edits: [] }, { trace: true, eventsMax: 50_000 });
        expect(run.violations).toEqual([]);
        viewChanges += run.trace!.events.filter(({ kind, name }) => kind === "note" && name === "enters view").length;
      }
      // The first primary sends the others different batches: they recover by a view change.
      if (lies === "orders") expect(viewChanges).toBeGreaterThanOrEqual(8 * 3);
    },
  );
});
