import { describe, expect, it } from "vitest";
import { calls, talking } from "../../../../test/support/talk.ts";
import type { SystemModel } from "../../../model/index.ts";
import { type AnyProperty, property, type Verdict } from "../../checkers/index.ts";
import { prepare } from "../scenario/prepare.ts";
import type { Setup } from "../scenario/scenario.ts";
import { runCampaign } from "./campaign.ts";
import type { CampaignOptions } from "./campaign-options.ts";

const asynchronous: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" };
const fairLoss: SystemModel = { ...asynchronous, network: "fair-loss" };

/** Violated once a run has at least `indications` indications and `crashes` crashes. */
const violatedAfter = (indications: number, crashes: number): AnyProperty =>
  property<{ indications: number; crashes: number }>({
    id: "SURVIVES",
    kind: "safety",
    text: "Not all that can go wrong does.",
    init: () => ({ indications: 0, crashes: 0 }),
    on(s, { kind, event }, report) {
      report.premise();
      if (kind === "crash") s.crashes++;
      if (kind === "indication") s.indications++;
      if (s.indications >= indications && s.crashes >= crashes) report.violated("all went wrong", event);
    },
  });

const verdictOf = (
  model: SystemModel,
  setup: Partial<Setup>,
  options: CampaignOptions,
  one: AnyProperty = violatedAfter(99, 99),
): Verdict => {
  const script = calls(0, ["tell", 1, "a"], ["tell", 1, "b"]);
  return runCampaign(prepare(talking(model, [script], setup, [one])), { cover: "outside", ...options }).verdicts[0]!;
};

describe("a verdict from random runs", () => {
  it('the verdict is "holds" after ten runs that inject every fault of the model', () => {
    const verdict = verdictOf(fairLoss, { f: 1 }, { runs: 10 });
    expect(verdict).toMatchObject({ verdict: "holds", strength: { by: "seeds", runs: 10 } });
    expect(verdict.notTried).toBeUndefined();
  });

  it("ten runs inject a rare loss, whichever single link carries messages", () => {
    const setup = { n: 12, f: 0, faults: { partitions: 0 }, dials: { loss: 1e-9 } };
    for (let to = 1; to < setup.n; to++) {
      const scenario = talking(fairLoss, [calls(0, ["tell", to, "a"])], setup, [violatedAfter(99, 99)]);
      const [verdict] = runCampaign(prepare(scenario), { cover: "outside", runs: 10 }).verdicts;
      expect({ to, verdict: verdict!.verdict, notTried: verdict!.notTried }).toEqual({ to, verdict: "holds" });
    }
  });

  it("the verdict lists the faults that a single run did not inject", () => {
    const verdict = verdictOf(fairLoss, { f: 1 }, { runs: 1 });
    expect(verdict).toMatchObject({ verdict: "holds", strength: { by: "seeds", runs: 1 } });
    expect(verdict.notTried).toMatch(/^faults that were never injected: .*partition/);
  });

  it("the verdict is unknown if a declared fault can never be injected", () => {
    const verdict = verdictOf(asynchronous, { f: 0, faults: { clockSteps: 1, candidates: [] } }, { runs: 20 });
    expect(verdict.verdict).toBe("unknown");
    expect(verdict.clause).toMatch(/^faults that were never injected: .*clock-step/);
  });

  it("no write needs to be lost if only processes that never write may crash", () => {
    const model: SystemModel = { ...asynchronous, nodes: "crash-recovery" };
    const script = calls(0, ["write", 1], ["tell", 1, "a"]);
    const scenario = talking(model, [script], { f: 1, faults: { candidates: [1] } }, [violatedAfter(99, 99)]);
    const [verdict] = runCampaign(prepare(scenario), { cover: "outside", runs: 20 }).verdicts;
    expect([verdict!.verdict, verdict!.clause]).toEqual(["holds", undefined]);
  });

  it("a crash-stop scenario that does not declare f is tested with one crash", () => {
    expect(verdictOf(asynchronous, {}, { runs: 10 }, violatedAfter(0, 1)).verdict).toBe("violated");
    expect(verdictOf(asynchronous, { f: 0 }, { runs: 10 }, violatedAfter(0, 1)).verdict).toBe("holds");
  });
});

describe("an exhaustive search", () => {
  it("an exhaustive search allows more and more faults, until it has covered all of them or has used up its runs", () => {
    const whole = verdictOf(fairLoss, { f: 1 }, { exhaustive: true, runs: 10_000 });
    expect([whole.verdict, whole.strength.by, whole.strength.within]).toEqual(["holds", "exhaustive", undefined]);
    const runs = whole.strength.runs! - 1;
    const almost = verdictOf(fairLoss, { f: 1 }, { exhaustive: true, runs });
    expect(almost).toMatchObject({
      verdict: "holds",
      strength: { by: "exhaustive", within: "at most 1 crash and at most 2 lost, duplicated or forged messages" },
    });
  });

  it("an exhaustive search reports unknown if it ends before it has tried each kind of fault", () => {
    const full = verdictOf(fairLoss, { f: 1 }, { exhaustive: true, runs: 4_000 });
    const short = verdictOf(fairLoss, { f: 1 }, { exhaustive: true, runs: 8 });
    expect([full.verdict, short.verdict]).toEqual(["holds", "unknown"]);
  });

  it("an exhaustive search reports unknown if it has tried only some of the runs with a crash", () => {
    const { runs } = verdictOf(asynchronous, { f: 1 }, { exhaustive: true }).strength;
    const almost = verdictOf(asynchronous, { f: 1 }, { exhaustive: true, runs: runs! - 1 });
    expect(almost).toMatchObject({ verdict: "unknown", clause: "crashes were not tried" });
  });

  it("an exhaustive search tries a crash in a crash-recovery scenario that sets no crash budget", () => {
    const recovering: SystemModel = { ...asynchronous, nodes: "crash-recovery" };
    expect(verdictOf(recovering, {}, { exhaustive: true }, violatedAfter(0, 1)).verdict).toBe("violated");
  });
});
