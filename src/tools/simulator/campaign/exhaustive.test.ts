import { describe, expect, it } from "vitest";
import { calls, talking } from "../../../../test/support/talk.ts";
import { type Module, type SystemModel, stack } from "../../../model/index.ts";
import { type AnyProperty, property } from "../../checkers/index.ts";
import { prepare } from "../scenario/prepare.ts";
import { runCampaign } from "./campaign.ts";

const reliable: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" };
const noFaults = { crashes: 0, partitions: 0, pauses: 0, slowNodes: 0, slowDisks: 0 };

/** Liveness: every message that a client asks to send is delivered. */
const heard: AnyProperty = property<{ told: number; heard: number }>({
  id: "HEARD",
  kind: "liveness",
  text: "What is told is heard.",
  init: () => ({ told: 0, heard: 0 }),
  on(s, { kind, name }, report) {
    if (kind === "request" && name === "tell") {
      s.told++;
      report.premise();
    } else if (kind === "indication" && name === "heard") s.heard++;
  },
  pending: ({ told, heard: count }) => (count < told ? "something told is not heard" : null),
});

describe("an exhaustive campaign", () => {
  it("does not branch on the stabilisation time or on the unknown delay bound", () => {
    const runsIn = (timing: SystemModel["timing"]): number =>
      runCampaign(
        prepare(talking({ ...reliable, timing }, [calls(0, ["tell", 1, "a"])], { faults: noFaults }, [heard])),
        {
          exhaustive: true,
          crashesMax: 0,
        },
      ).runs;
    expect(runsIn("eventually-synchronous")).toBe(runsIn("asynchronous"));
    expect(runsIn("unknown-bound")).toBe(runsIn("asynchronous"));
  });

  it("under synchronous timing, a timer with a delay of 10 to 30 ms can fire after a timer of 20 ms", () => {
    const waiting = (): Module<{
      provides: { requests: Record<never, never>; indications: { readonly woke: () => void } };
      uses: Record<never, never>;
      state: Record<never, never>;
      timers: { over: [] };
    }> => ({
      name: "waiting",
      source: "a test",
      init: () => ({}),
      start: (_s, io) => io.timers.over.set(io.self === 0 ? { from: 10, to: 30 } : 20),
      upon: { request: {}, timer: { over: (_s, io) => io.up.woke() } },
    });
    const zeroFirst = property<{ woke: boolean }>({
      id: "ZERO-FIRST",
      kind: "safety",
      text: "Process 0 wakes first.",
      init: () => ({ woke: false }),
      on(s, { kind, node, event }, report) {
        if (kind !== "indication") return;
        report.premise();
        if (node === 1 && !s.woke) report.violated("process 1 wakes first", event);
        s.woke = true;
      },
    });
    const scenario = talking(
      { ...reliable, timing: "synchronous" },
      [],
      { stack: stack(waiting(), {}), faults: noFaults },
      [zeroFirst],
    );
    expect(runCampaign(prepare(scenario), { exhaustive: true, crashesMax: 0 }).verdicts[0]?.verdict).toBe("violated");
  });

  it("duplicates messages on a fair-loss network, unless duplication is 0", () => {
    const once = property<{ count: number }>({
      id: "ONCE",
      kind: "safety",
      text: "Nothing is heard twice.",
      init: () => ({ count: 0 }),
      on(s, { kind, name, event }, report) {
        if (kind !== "indication" || name !== "heard") return;
        report.premise();
        if (++s.count > 1) report.violated("heard twice", event);
      },
    });
    const model: SystemModel = { ...reliable, network: "fair-loss" };
    const scenario = talking(model, [calls(0, ["tell", 1, "a"])], { faults: noFaults }, [once]);
    const violatedWith = (set: Readonly<Record<string, number>>): string | undefined =>
      runCampaign(prepare(scenario, set), { exhaustive: true, crashesMax: 0 }).verdicts[0]?.verdict;
    expect(violatedWith({})).toBe("violated");
    expect(violatedWith({ duplication: 0 })).toBe("holds");
  });

  it("loses messages on a fair-loss network, unless loss is 0", () => {
    const model: SystemModel = { ...reliable, network: "fair-loss" };
    const scenario = talking(model, [calls(0, ["tell", 1, "a"])], { faults: noFaults }, [heard]);
    const verdictWith = (set: Readonly<Record<string, number>>): string | undefined =>
      runCampaign(prepare(scenario, set), { exhaustive: true, crashesMax: 0 }).verdicts[0]?.verdict;
    expect(verdictWith({})).toBe("violated");
    expect(verdictWith({ loss: 0 })).toBe("holds");
  });

  it("forges messages on an arbitrary network", () => {
    const model: SystemModel = { ...reliable, network: "arbitrary" };
    const fromTwo = property<object>({
      id: "NOT-FROM-2",
      kind: "safety",
      text: "Process 2 says nothing, so nothing is heard from it.",
      init: () => ({}),
      on(_s, { kind, name, args, event }, report) {
        if (kind !== "indication" || name !== "heard") return;
        report.premise();
        if (args[0] === 2) report.violated("heard from process 2", event);
      },
    });
    const scenario = talking(model, [calls(0, ["tell", 1, "a"])], { n: 3, faults: noFaults }, [fromTwo]);
    expect(runCampaign(prepare(scenario), { exhaustive: true, crashesMax: 0 }).verdicts[0]?.verdict).toBe("violated");
  });
});
