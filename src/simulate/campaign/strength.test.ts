import { describe, expect, it } from "vitest";
import { calls, talking } from "../../../test/support/talk.ts";
import { type AnyProperty, property, type Verdict } from "../../check/index.ts";
import type { SystemModel } from "../../model/index.ts";
import { prepare } from "../scenario/prepare.ts";
import type { Setup } from "../scenario/scenario.ts";
import { runCampaign } from "./campaign.ts";
import type { CampaignOptions } from "./campaign-options.ts";

const asynchronous: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" };
const fairLoss: SystemModel = { ...asynchronous, network: "fair-loss" };

/** Broken when so many messages were lost in one run, and so many processes stopped. */
const survivesUpTo = (losses: number, crashes: number): AnyProperty =>
  property<{ losses: number; crashes: number }>({
    id: "SURVIVES",
    kind: "safety",
    text: "Not all that can go wrong does.",
    init: () => ({ losses: 0, crashes: 0 }),
    on(s, { kind, event }, report) {
      report.premise();
      if (kind === "crash") s.crashes++;
      if (kind === "indication") s.losses++;
      if (s.losses >= losses && s.crashes >= crashes) report.violated("all went wrong", event);
    },
  });

const verdictOf = (
  model: SystemModel,
  setup: Partial<Setup>,
  options: CampaignOptions,
  one: AnyProperty = survivesUpTo(99, 99),
): Verdict => {
  const script = calls(0, ["tell", 1, "a"], ["tell", 1, "b"]);
  return runCampaign(prepare(talking(model, [script], setup, [one])), { cover: "outside", ...options }).verdicts[0]!;
};

describe("the strength of random runs", () => {
  it("is enough for holds once every fault of the model struck, which it does within ten runs", () => {
    const verdict = verdictOf(fairLoss, { f: 1 }, { runs: 10 });
    expect(verdict).toMatchObject({ verdict: "holds", strength: { by: "seeds", runs: 10 } });
    expect(verdict.notTried).toBeUndefined();
  });

  it("names what did not strike in fewer runs", () => {
    const verdict = verdictOf(fairLoss, { f: 1 }, { runs: 1 });
    expect(verdict).toMatchObject({ verdict: "holds", strength: { by: "seeds", runs: 1 } });
    expect(verdict.notTried).toMatch(/^faults that were never injected: .*partition/);
  });

  it("is not enough where a fault can never strike", () => {
    const verdict = verdictOf(asynchronous, { f: 0, faults: { clockSteps: 1, candidates: [] } }, { runs: 20 });
    expect(verdict.verdict).toBe("unknown");
    expect(verdict.clause).toMatch(/^faults that were never injected: .*clock-step/);
  });

  it("includes a crash where a crash-stop scenario does not say what it survives", () => {
    expect(verdictOf(asynchronous, {}, { runs: 10 }, survivesUpTo(0, 1)).verdict).toBe("violated");
    expect(verdictOf(asynchronous, { f: 0 }, { runs: 10 }, survivesUpTo(0, 1)).verdict).toBe("holds");
  });
});

describe("an exhaustive search", () => {
  it("goes on from level to level until more faults cannot strike, or the runs are used up", () => {
    const whole = verdictOf(fairLoss, { f: 1 }, { exhaustive: true, runs: 10_000 });
    expect([whole.verdict, whole.strength.by, whole.strength.within]).toEqual(["holds", "exhaustive", undefined]);
    const runs = whole.strength.runs! - 1;
    const almost = verdictOf(fairLoss, { f: 1 }, { exhaustive: true, runs });
    expect(almost).toMatchObject({
      verdict: "holds",
      strength: { by: "exhaustive", within: "at most 1 crash and at most 2 lost, repeated or forged messages" },
    });
  });

  it("is unknown before it has tried each kind of fault", () => {
    const full = verdictOf(fairLoss, { f: 1 }, { exhaustive: true, runs: 4_000 });
    const short = verdictOf(fairLoss, { f: 1 }, { exhaustive: true, runs: 8 });
    expect([full.verdict, short.verdict]).toEqual(["holds", "unknown"]);
  });

  it("tries a crash of a process that recovers, though the scenario names no number", () => {
    const recovering: SystemModel = { ...asynchronous, nodes: "crash-recovery" };
    expect(verdictOf(recovering, {}, { exhaustive: true }, survivesUpTo(0, 1)).verdict).toBe("violated");
  });
});
