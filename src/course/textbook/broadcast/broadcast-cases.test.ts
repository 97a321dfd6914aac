import { describe, expect, it } from "vitest";
import { firstViolated } from "../../../../test/conformance/first-violated.ts";
import { fixedAndFreshSeeds, freshSeeds, runsOf } from "../../../../test/support/scale.ts";
import { withProperties } from "../../../../test/support/with-properties.ts";
import { encode } from "../../../model/index.ts";
import { type AnyScenario, prepare, type RunResult, runOnce, type Scenario } from "../../../tools/simulator/index.ts";
import {
  garbageCollectingCausalScenario,
  noWaitingCausalScenario,
  waitingCausalScenario,
} from "./ordered/causal.scenario.ts";
import { lamportTotalOrderScenario, sequencerScenario } from "./ordered/total-order.scenario.ts";
import { uniformBroadcastAgreement } from "./properties.ts";
import { lazyReliableScenario } from "./reliable/reliable.scenario.ts";

describe("total order by Lamport clocks", () => {
  it("Lamport total order stays safe but blocks if a process crashes", () => {
    const prepared = prepare(lamportTotalOrderScenario, { f: 1 });
    const broken = new Set<string>();
    for (const seed of fixedAndFreshSeeds(runsOf(100, 500))) {
      const options = { cover: "outside", stopAtViolation: false } as const;
      for (const { property } of runOnce(prepared, { kind: "seed", seed, edits: [] }, options).violations)
        broken.add(property);
    }
    expect(broken).toContain("TOB1");
    expect([...broken].filter((property) => !["TOB1", "TOB4"].includes(property))).toEqual([]);
  });

  it("Lamport total order delivers nothing if one process crashes at the start", () => {
    const definition = lamportTotalOrderScenario as unknown as Scenario;
    const silent = {
      ...definition,
      setup: (...args: Parameters<Scenario["setup"]>) => ({
        ...definition.setup(...args),
        f: 1,
        faults: { crashes: 0 },
        plan: [{ kind: "crash", at: 0, node: 2 }] as const,
      }),
    } as unknown as AnyScenario;
    for (const seed of freshSeeds(100)) {
      const { trace } = runOnce(prepare(silent), { kind: "seed", seed, edits: [] }, { trace: true, cover: "outside" });
      expect(trace?.events.filter(({ kind }) => kind === "answer")).toEqual([]);
    }
  });
});

describe("lazy reliable broadcast and its failure detector", () => {
  const broken = (detector: string, runs: number): string | undefined =>
    firstViolated(
      prepare(lazyReliableScenario, { detector }, { network: "reliable" }),
      `broadcast/lazy-reliable: detector ${detector}`,
      ["RB4"],
      runs,
    );

  it("a complete detector preserves RB4, because the message is relayed", () => {
    expect(broken("timeout", runsOf(100, 1_000))).toBeUndefined();
  });

  it("a detector that misses the crash breaks RB4", () => {
    expect(broken("misses every crash", 1_000)).toBe("RB4");
  });

  it("a complete but inaccurate detector preserves RB4, and only costs extra messages", () => {
    expect(broken("accuses everybody", runsOf(100, 1_000))).toBeUndefined();
    // Without crashes and with sufficient timeouts, so that nothing else is relayed.
    const sends = (detector: string): number => {
      const prepared = prepare(
        lazyReliableScenario,
        { detector, f: 0 },
        { network: "reliable", timing: "synchronous" },
      );
      const { trace } = runOnce(prepared, { kind: "seed", seed: 1, edits: [] }, { trace: true });
      return trace?.events.filter(({ kind, path }) => kind === "send" && path === "bestEffort.links").length ?? 0;
    };
    expect(sends("accuses everybody")).toBeGreaterThan(sends("timeout"));
  });
});

describe("the message size of causal broadcast", () => {
  const run = (scenario: AnyScenario, messages: number): RunResult =>
    runOnce(
      // Roughly one message in transit at a time: delays are far shorter than the pauses.
      prepare(scenario, { messages, f: 0, delayMsMin: 0, delayMsMax: 1 }, { timing: "synchronous" }),
      { kind: "seed", seed: 7, edits: [] },
      { trace: true, cover: "outside" },
    );
  const largest = (result: RunResult): number =>
    Math.max(
      ...(result.trace?.events ?? [])
        .filter(({ kind, path }) => kind === "send" && path?.startsWith("reliable") === true)
        .map(({ data }) => encode(data).length),
    );
  const delivered = (result: RunResult): readonly string[] =>
    (result.trace?.events ?? [])
      .filter(({ kind }) => kind === "answer")
      .map(({ node, data }) => `${node}: ${String((data as readonly unknown[])[1])}`)
      .sort();

  it("the waiting, no-waiting and garbage-collecting causal broadcasts deliver the same messages", () => {
    const all = delivered(run(waitingCausalScenario, 10));
    expect(all).toHaveLength(3 * 3 * 10);
    expect(delivered(run(noWaitingCausalScenario, 10))).toEqual(all);
    expect(delivered(run(garbageCollectingCausalScenario, 10))).toEqual(all);
  });

  it("causal broadcast messages grow with the history, unless the algorithm waits or collects garbage", () => {
    const growth = (scenario: AnyScenario): number => largest(run(scenario, 40)) / largest(run(scenario, 10));
    expect(growth(noWaitingCausalScenario)).toBeGreaterThan(3);
    expect(growth(waitingCausalScenario)).toBeLessThan(1.2);
    expect(growth(garbageCollectingCausalScenario)).toBeLessThan(2);
    expect(largest(run(garbageCollectingCausalScenario, 40))).toBeLessThan(
      largest(run(noWaitingCausalScenario, 40)) / 5,
    );
  });
});

describe("sequencer-based total order is only as uniform as the broadcast below it", () => {
  // The sequencer delivers and crashes before a lost message is retransmitted. The others then block, which this test
  // ignores.
  const broken = (below: string, runs: number): string | undefined =>
    firstViolated(
      prepare(
        withProperties(sequencerScenario, uniformBroadcastAgreement("UTOB4")),
        { below, sequencerMayCrash: true },
        { network: "fair-loss" },
      ),
      `broadcast/total-order-sequencer: uniform agreement over ${below} broadcast`,
      ["UTOB4"],
      runs,
    );

  it("a crash breaks uniform agreement if the sequencer uses regular reliable broadcast", () => {
    expect(broken("reliable", 1_000)).toBe("UTOB4");
  });

  it("uniform agreement holds if the sequencer uses uniform reliable broadcast", () => {
    expect(broken("uniform", runsOf(100, 1_000))).toBeUndefined();
  });
});
