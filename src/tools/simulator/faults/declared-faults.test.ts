import { describe, expect, it } from "vitest";
import { calls, talking } from "../../../../test/support/talk.ts";
import type { SystemModel } from "../../../model/index.ts";
import { runCampaign } from "../campaign/campaign.ts";
import { prepare } from "../scenario/prepare.ts";
import { declaredFaults } from "./declared-faults.ts";
import type { FaultBudget } from "./fault.ts";

const quiet: FaultBudget = { crashes: 0, partitions: 0, pauses: 0, slowNodes: 0, slowDisks: 0 };
const weak: SystemModel = { network: "arbitrary", nodes: "crash-recovery", timing: "asynchronous" };
const script = calls(0, ["write", 1], ["tell", 1, "a"], ["tell", 1, "b"]);

describe("the faults that a scenario declares", () => {
  it("the declared faults are those that the model, the settings and the fault budget allow", () => {
    const strong: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "synchronous" };
    expect(declaredFaults(prepare(talking(strong, [script], { f: 0 })))).toEqual([]);
    // A crash-stop scenario that does not declare `f` still gets one crash.
    expect(declaredFaults(prepare(talking(strong, [script])))).toEqual(["crash"]);
    expect(declaredFaults(prepare(talking(strong, [script], { f: 1 })))).toEqual(["crash"]);
    expect(
      declaredFaults(prepare(talking({ ...strong, network: "fair-loss" }, [script], { f: 0 }), { loss: 0 })),
    ).toEqual(["duplicate"]);
    expect(declaredFaults(prepare(talking(weak, [script], { n: 3 })))).toEqual([
      "loss",
      "duplicate",
      "forgery",
      "crash",
      "recovery",
      "unsynced write lost",
      "slow-disk",
      "full partition",
      "one-way partition",
      "bridge partition",
      "partition cut",
      "pause",
      "slow",
    ]);
  });

  it("the declared faults include scripted ones, even one scheduled after the end of every run", () => {
    const setup = { f: 0, faults: quiet, plan: [{ kind: "leap-second", at: 500_000 }] } as const;
    const reliable: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "synchronous" };
    expect(declaredFaults(prepare(talking(reliable, [script], setup)))).toEqual(["leap-second"]);
  });

  it("a fault still counts as declared if no node is eligible for it", () => {
    const budget: FaultBudget = { ...quiet, clockSteps: 1, candidates: [] };
    const prepared = prepare(
      talking({ ...weak, network: "reliable", nodes: "crash-stop" }, [script], { faults: budget }),
    );
    const { struck } = runCampaign(prepared, { runs: 50 });
    expect(declaredFaults(prepared).filter((fault) => !struck.has(fault))).toEqual(["clock-step"]);
  });
});
