import { describe, expect, it } from "vitest";
import type { SystemModel } from "../../../../model/index.ts";
import { prepare, runCampaign, runOnce } from "../../../../tools/simulator/index.ts";
import { forgetsAtRestart, type PaxosChanges } from "./known-bugs.ts";
import { paxosSafetyScenario, paxosScenario } from "./paxos.scenario.ts";

const broken = (rules: Partial<PaxosChanges>, model: Partial<SystemModel> = {}) =>
  prepare(paxosScenario, {}, model, { rules });

describe("an acceptor that requires a ballot strictly above its promise", () => {
  const prepared = broken({ mayAccept: (promised, ballot) => ballot > promised });

  it("if acceptors reject the very ballot that they promised, every run violates termination, but none violates agreement", () => {
    for (let seed = 1; seed <= 200; seed++) {
      const { violations } = runOnce(
        prepared,
        { kind: "seed", seed, edits: [] },
        { cover: "outside", stopAtViolation: false },
      );
      expect(violations.map(({ property }) => property)).toEqual(["C1"]);
    }
  });

  it("if acceptors reject the very ballot that they promised, termination fails even without loss or restarts", () => {
    const { violations } = runOnce(
      broken({ mayAccept: (promised, ballot) => ballot > promised }, { network: "reliable", nodes: "crash-stop" }),
      { kind: "seed", seed: 1, edits: [] },
      { stopAtViolation: false },
    );
    expect(violations.map(({ property }) => property)).toEqual(["C1"]);
  });
});

describe("an acceptor that forgets its promise when it restarts", () => {
  const outcome = (nodes: SystemModel["nodes"]) =>
    runCampaign(prepare(paxosSafetyScenario, {}, { nodes }, { rules: { acceptorMemory: forgetsAtRestart } }), {
      runs: 1_000,
      first: "C4",
      cover: "outside",
      shrinkRunsMax: 200,
    }).verdicts.find(({ property }) => property === "C4")?.verdict;

  it("an acceptor that forgets its promise violates C4 under crash-recovery", () => {
    expect(outcome("crash-recovery")).toBe("violated");
  });

  it("an acceptor that forgets its promise is harmless under crash-stop", () => {
    expect(outcome("crash-stop")).toBe("holds");
  });
});
