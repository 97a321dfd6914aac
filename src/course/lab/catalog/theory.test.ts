import { describe, expect, it } from "vitest";
import type { SystemModel } from "../../../model/index.ts";
import { findScenario } from "../index.ts";
import { isClaimed, modelsAround } from "./claimed-models.ts";
import { expectationOf } from "./theory.ts";
import { theoryExceptions } from "./theory-exceptions.ts";

const expectation = (id: string, change: Partial<SystemModel>) => {
  const scenario = findScenario(id)!;
  return expectationOf(scenario, { ...scenario.model, ...change });
};

describe("what theory expects", () => {
  it.each<[string, Partial<SystemModel>]>([
    ["registers/abd", { nodes: "crash-recovery" }],
    ["registers/quorums", { nodes: "crash-recovery" }],
    ["consensus/hierarchical", { network: "fair-loss" }],
    ["byzantine/proof-of-work", { timing: "eventually-synchronous" }],
    ["membership/swim", { timing: "asynchronous" }],
    ["clocks/lease", { nodes: "byzantine" }],
    ["clocks/ntp", { nodes: "byzantine" }],
    ["fallacies/reliable", { network: "arbitrary" }],
    ["rpc/at-least-once", { network: "arbitrary" }],
    ["byzantine/pbft", { network: "arbitrary" }],
    ["mutex/fencing", { timing: "asynchronous" }],
    ["consensus/flooding", { nodes: "crash-recovery" }],
    ["consensus/flooding-uniform", { nodes: "crash-recovery" }],
    ["consensus/ben-or", { nodes: "crash-recovery" }],
    ["replication/compare-and-set", { nodes: "crash-recovery" }],
    ["replication/compare-and-set-consensus", { nodes: "crash-recovery" }],
  ])("%s is violated with %o, in a stored run", (id, change) => {
    expect(expectation(id, change)).toMatchObject({ expected: "violated", run: expect.any(Object) });
  });

  it.each<[string, Partial<SystemModel>]>([
    ["detectors/eventually-perfect", { network: "fair-loss" }],
    ["detectors/eventual-leader", { nodes: "crash-recovery" }],
    ["replication/primary-backup", { timing: "asynchronous" }],
  ])("%s is violated with %o, but only by faults that never end", (id, change) => {
    expect(expectation(id, change)).toEqual({ expected: "violated", reason: expect.stringContaining("endless run") });
  });

  it("a claim covers stronger models, and a violation covers weaker ones", () => {
    expect(expectation("registers/abd", { timing: "synchronous" }).expected).toBe("holds");
    expect(expectation("registers/abd", { nodes: "byzantine", network: "arbitrary" }).expected).toBe("violated");
    expect(expectation("registers/abd", { network: "fair-loss", timing: "synchronous" }).expected).toBe("no claim");
  });

  it("consensus is not live without a bound on delays, but safe", () => {
    expect(expectation("consensus/paxos", { timing: "asynchronous" }).reason).toContain("FLP");
    expect(expectation("consensus/flp", {}).expected).toBe("violated");
    expect(expectation("consensus/paxos-safety", {}).expected).toBe("holds");
  });

  it.each<[string, Partial<SystemModel>, string]>([
    ["clocks/stopwatch", { network: "arbitrary" }, "No process sends"],
    ["rpc/no-reply", { nodes: "crash-recovery" }, "No process restarts"],
    ["transactions/snapshot-isolation", { nodes: "crash-recovery" }, "Only clients may crash"],
  ])("%s with %o makes no claim, and says which fault it leaves out", (id, change, reason) => {
    expect(expectation(id, change)).toEqual({ expected: "no claim", reason: expect.stringContaining(reason) });
  });

  it("each listed exception is one step outside the claim of its scenario", () => {
    const unused = Object.entries(theoryExceptions).flatMap(([id, exceptions]) => {
      const scenario = findScenario(id)!;
      const outside = modelsAround(scenario, false).filter((model) => !isClaimed(scenario, model));
      const claimed: readonly string[] = Object.values(scenario.model);
      const weakenings = outside.flatMap(Object.values).filter((position) => !claimed.includes(position));
      return Object.keys(exceptions).flatMap((weakening) =>
        weakenings.includes(weakening) ? [] : `${id} ${weakening}`,
      );
    });
    expect(unused).toEqual([]);
  });
});
