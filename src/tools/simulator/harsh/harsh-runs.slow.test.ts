import { describe, expect, it } from "vitest";
import { calls, talking } from "../../../../test/support/talk.ts";
import type { Links, Module, SystemModel } from "../../../model/index.ts";
import { network, stack } from "../../../model/index.ts";
import { property } from "../../checkers/index.ts";
import { runCampaign } from "../campaign/campaign.ts";
import { sourceAt } from "../campaign/run-sources.ts";
import { runOnce } from "../engine/run.ts";
import { isByRoundEdit } from "../faults/rounds/round-runs.ts";
import { runSaved, saveRun, writeSavedRun } from "../replay/saved-run.ts";
import { type Prepared, prepare } from "../scenario/prepare.ts";
import type { Setup } from "../scenario/scenario.ts";
import { searchedSource } from "./harsh-source.ts";
import { timescaleOf } from "./measure-timescale.ts";

const weakest: SystemModel = { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" };

/** Asks the next process for a number in every period. A reply counts if it has the number of the latest request. */
const poller = (
  periodMs: number,
): Module<{
  provides: { requests: Record<never, never>; indications: { replied: (ageMs: number) => void } };
  uses: { links: Links<{ kind: "ask" | "reply"; number: number; askedAtMs: number }> };
  state: { number: number };
  timers: { poll: [] };
}> => ({
  name: "poller",
  source: "a test",
  init: () => ({ number: 0 }),
  start: (_s, io) => io.timers.poll.set(periodMs),
  upon: {
    request: {},
    timer: {
      poll(s, io) {
        // The bug: numbers repeat.
        s.number = (s.number + 1) % 3;
        io.links.send((io.self + 1) % io.nodes.length, { kind: "ask", number: s.number, askedAtMs: io.clock("wall") });
        io.timers.poll.set(periodMs);
      },
    },
    links: {
      deliver(s, io, from, message) {
        if (message.kind === "ask") io.links.send(from, { ...message, kind: "reply" });
        else if (message.number === s.number) io.up.replied(io.clock("wall") - message.askedAtMs);
      },
    },
  },
});

const isFresh = (periodMs: number) =>
  property({
    id: "FRESH",
    kind: "safety",
    text: "A reply that counts is one to the latest request.",
    init: () => null,
    on(_s, { name, args, event }, report) {
      if (name !== "replied") return;
      report.premise();
      if ((args[0] as number) > 2 * periodMs) report.violated("an old reply counts", event);
    },
  });

const polling = (periodMs: number, model = weakest, more: Partial<Setup> = {}) =>
  talking(model, [], { n: 3, f: 1, stack: stack(poller(periodMs), { links: network() }), ...more }, [
    isFresh(periodMs),
  ]);

const tracedRuns = (prepared: Prepared, count = 120) =>
  Array.from({ length: count }, (_, at) =>
    runOnce(prepared, searchedSource(at + 1), { trace: true, stopAtViolation: false }),
  );

const delaysOf = ({ trace }: ReturnType<typeof runOnce>) =>
  trace!.events
    .filter(({ kind }) => kind === "deliver")
    .map(({ at, cause }) => ({ sentAt: trace!.events[cause!]!.at, ms: at - trace!.events[cause!]!.at }));

describe("harsh runs", () => {
  it.each([50, 5_000, 500_000])("find a message that outlives a timer of %d ms, which plain runs miss", (periodMs) => {
    const scenario = polling(periodMs, weakest, { windowMs: 3 * periodMs, dials: { chaosDelayMsMax: 10 } });
    const verdictWith = (knobs: string) =>
      runCampaign(prepare(scenario, { knobs }), { runs: 200, shrinkRunsMax: 0 }).verdicts[0]!.verdict;
    expect([verdictWith("as set"), verdictWith("harsh")]).toEqual(["holds", "violated"]);
  });

  it("measure the protocol's timers", () => {
    expect(timescaleOf(prepare(polling(70))).timeoutsMs).toEqual([70]);
  });

  it("outlast a timer that is longer than the scenario's window", () => {
    const { windowMs } = runCampaign(prepare(polling(5_000, weakest, { windowMs: 12 })), {
      runs: 40,
      shrinkRunsMax: 0,
    });
    expect(windowMs.min).toBeLessThanOrEqual(12);
    expect(windowMs.max).toBeGreaterThanOrEqual(4 * 5_000);
  });

  it("keep the delay bound of a synchronous system, and lose nothing on a reliable network", () => {
    const model: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "synchronous" };
    for (const run of tracedRuns(prepare(polling(50, model)))) {
      expect(Math.max(...delaysOf(run).map(({ ms }) => ms))).toBeLessThanOrEqual(10.001);
      expect(
        [...run.struck.keys()].filter((fault) => !/^(crash|node is down|lost with its sender)$/.test(fault)),
      ).toEqual([]);
      expect(run.struck.get("crash") ?? 0).toBeLessThanOrEqual(1);
    }
  });

  it("delay messages on a reliable network, but neither lose nor repeat them", () => {
    const runs = tracedRuns(prepare(polling(50, { ...weakest, network: "reliable" })));
    expect(runs.filter(({ struck }) => struck.has("withheld")).length).toBeGreaterThan(20);
    expect(runs.filter(({ struck }) => struck.has("loss") || struck.has("duplicate"))).toEqual([]);
  });

  it("stay within the budget of crashes, and spare the nodes that are no candidates", () => {
    const faults = { crashes: 3, candidates: [0, 1], pauses: 0 };
    const plans = tracedRuns(prepare(polling(50, weakest, { faults }))).map(({ plan }) => plan);
    expect(Math.max(...plans.map((plan) => plan.filter(({ kind }) => kind === "crash").length))).toBe(3);
    expect(plans.flat().filter((fault) => fault.kind === "pause" || ("node" in fault && fault.node === 2))).toEqual([]);
  });

  it("are timely and lose nothing after the window", () => {
    const lasting = property({
      id: "LASTS",
      kind: "liveness",
      text: "The run goes on.",
      lasting: true,
      init: () => null,
      on: () => undefined,
      pending: () => null,
    });
    for (const run of tracedRuns(prepare(polling(50, weakest, { properties: [lasting], patienceMs: 200 })), 40)) {
      const after = delaysOf(run).filter(({ sentAt }) => sentAt > run.windowMs! + 2);
      expect(after.length).toBeGreaterThan(0);
      expect(Math.max(...after.map(({ ms }) => ms))).toBeLessThanOrEqual(10.001);
      expect(
        run.trace!.events.filter(({ name, at }) => (name === "lost" || name === "cut off") && at > run.windowMs!),
      ).toEqual([]);
    }
  });

  it("keep a rate that the user set, and one that is 0", () => {
    const faults = { partitions: 0 };
    const runs = tracedRuns(prepare(polling(50, weakest, { faults, dials: { duplication: 0 } }), { loss: 1 }));
    expect(runs.flatMap((run) => delaysOf(run).filter(({ sentAt }) => sentAt < run.windowMs!))).toEqual([]);
    expect(runs.filter(({ struck }) => struck.has("duplicate"))).toEqual([]);
  });

  it("count what a cut drops as no loss", () => {
    const runs = tracedRuns(prepare(polling(50), { loss: 0 }), 40);
    expect(runs.filter(({ struck }) => struck.has("withheld") && struck.has("cut off")).length).toBeGreaterThan(0);
    expect(runs.filter(({ struck }) => struck.has("loss"))).toEqual([]);
  });

  it("cut only in the forms that the budget names", () => {
    const withheldIn = (form: "full" | "bridge") =>
      tracedRuns(prepare(polling(50, weakest, { faults: { forms: [form] } })), 40).filter(({ struck }) =>
        struck.has("withheld"),
      ).length;
    expect([withheldIn("full") > 0, withheldIn("bridge")]).toEqual([true, 0]);
  });

  it("never make a call earlier than its script says", () => {
    const script = {
      ...calls(0),
      calls: [1, 2, 3].map((at) => ({ request: "tell", args: [1, `m${at}`], afterMs: 30 })),
    };
    const gaps = tracedRuns(prepare(talking(weakest, [script]))).flatMap(({ trace }) =>
      trace!.events.filter(({ kind }) => kind === "call").map(({ at }, number, all) => at - (all[number - 1]?.at ?? 0)),
    );
    expect(Math.min(...gaps)).toBeGreaterThan(29.999);
    expect(Math.max(...gaps)).toBeGreaterThan(60);
  });

  it("can all be saved as steps", () => {
    const scenario = polling(50, weakest, { windowMs: 150, patienceMs: 1 });
    const prepared = prepare(scenario);
    const sources = Array.from({ length: 150 }, (_, at) => searchedSource(at + 1));
    const violating = sources.filter((source) => runOnce(prepared, source).violations.length > 0);
    expect(violating.length).toBeGreaterThan(10);
    for (const source of violating)
      expect(runSaved(scenario, writeSavedRun(saveRun(prepared, source, "FRESH")))).toHaveLength(1);
  });
});

describe("the fault window", () => {
  const windowOf = (set: { readonly [name: string]: number }) =>
    runCampaign(prepare(polling(50, weakest, { windowMs: 12 }), set), { runs: 12, shrinkRunsMax: 0 }).windowMs;

  it("is the same in every run if the user sets it", () => {
    expect(windowOf({ windowMs: 77 })).toEqual({ min: 77, max: 77 });
  });

  it("lasts until the latest stabilization time that the user set", () => {
    const prepared = prepare(polling(50, weakest, { windowMs: 12 }), { gstMs: 3_000 });
    const windowsMs = Array.from({ length: 200 }, (_, at) => runOnce(prepared, searchedSource(at + 1)).windowMs!);
    expect(Math.min(...windowsMs)).toBe(3_000);
  });

  it("outlasts every pause, stall and withheld message, also where it ends early", () => {
    const runs = tracedRuns(prepare(polling(50, weakest, { windowMs: 2_000, dials: { duplication: 0 } })), 300);
    expect(runs.filter(({ windowMs }) => windowMs! < 2_000).length).toBeGreaterThan(10);
    for (const run of runs) {
      expect(run.plan.filter((fault) => "until" in fault && fault.until > run.windowMs! + 0.001)).toEqual([]);
      if (run.windowMs! < 2_000)
        expect(delaysOf(run).filter(({ sentAt, ms }) => sentAt + ms > run.windowMs! + 20 && ms > 20)).toEqual([]);
    }
  });
});

describe("a search with the faults of disks and clocks", () => {
  /** Stores its wall clock, repairs its disk, and tells the next process. */
  const stamper: Module<{
    provides: { requests: Record<never, never>; indications: Record<never, never> };
    uses: { links: Links<number> };
    state: { heard: number };
    disk: { stamp: number; loss: string | null };
    timers: { tick: [] };
  }> = {
    name: "stamper",
    source: "a test",
    disk: { stamp: 0, loss: null },
    keptTwice: ["stamp"],
    init: () => ({ heard: 0 }),
    start: (_s, io) => io.timers.tick.set(100),
    upon: {
      request: {},
      timer: {
        tick(_s, io) {
          io.disk.stamp.set(io.clock("wall"));
          io.disk.loss.set(null);
          io.links.send((io.self + 1) % io.nodes.length, io.disk.stamp.value);
          io.timers.tick.set(100);
        },
      },
      links: { deliver: (s, _io, _from, stamp) => void Object.assign(s, { heard: stamp }) },
    },
  };

  it("makes the request setBackRequest at every process whose disk is set back", () => {
    const restorable = { ...stamper, upon: { ...stamper.upon, request: { restored: () => undefined } } };
    const faults = { crashes: 0, setBacks: 1, setBackRequest: "restored" };
    const more = { stack: stack(restorable, { links: network() }), faults };
    const runs = tracedRuns(prepare(polling(100, weakest, more as Partial<Setup>)), 12);
    const notified = runs.map(
      ({ trace }) => new Set(trace!.events.flatMap(({ name, node }) => (name === "restored" ? [node] : []))).size,
    );
    expect(new Set(notified)).toEqual(new Set([0, 3]));
  });

  // This notices any change to the shares and ranges from which faults are drawn.
  it("has a known hash", () => {
    const faults = { crashes: 2, fullDisks: 1, lastingFullDisks: 3, damagedDisks: 2, clockSteps: 1, clockDrifts: 1 };
    const more = { stack: stack(stamper, { links: network() }), faults };
    const scenario = polling(100, weakest, more as Partial<Setup>);
    expect(runCampaign(prepare(scenario), { runs: 80, shrinkRunsMax: 0 }).hash).toBe(39_907_759);
  });
});

describe("the kind of a run", () => {
  const seedsOf = (kind: "plain" | "by round", hasRounds: boolean): readonly number[] =>
    Array.from({ length: 16 }, (_, at) =>
      sourceAt(1, at, { kind: hasRounds ? "by round" : "plain", shapes: [], hasSwarm: false }),
    ).flatMap((source) => {
      if (source.kind !== "seed") return [];
      const isOfKind = kind === "plain" ? source.edits.length === 0 : source.edits.some(isByRoundEdit);
      return isOfKind ? source.seed : [];
    });

  it("the seeds 1, 5, 9 and so on give plain runs", () => expect(seedsOf("plain", true)).toEqual([1, 5, 9, 13]));

  it("with roundOf, the even seeds after the first ten runs draw faults for each round", () => {
    expect(seedsOf("by round", true)).toEqual([12, 14, 16]);
    expect(seedsOf("by round", false)).toEqual([]);
  });
});
