import { describe, expect, it } from "vitest";
import { network, stack, type Trace } from "../../../model/index.ts";
import type { PropertyEvent } from "../../../tools/checkers/index.ts";
import { emptyComputation, happened, happenedBefore } from "../../../tools/checkers/properties/happens-before.ts";
import { prepare, runCampaign, runOnce, type Script, type Setup, scenario } from "../../../tools/simulator/index.ts";
import { causalityOf } from "../../../tools/trace/index.ts";
import { stamping } from "./logical/conversation.setup.ts";
import { type LamportStamp, lamportClock } from "./logical/lamport-clock.ts";
import { moonScenario } from "./logical/moon.scenario.ts";
import type { EventClock } from "./logical/stamped-links.ts";
import { tickingLamportClock } from "./logical/ticking-lamport-clock.ts";
import {
  isVectorBefore,
  mergeVectors,
  type VectorRules,
  type VectorStamp,
  vectorClock,
} from "./logical/vector-clock.ts";
import { berkeleyAdjustments } from "./physical/berkeley.ts";
import { correctionOf, driftMs, ntpEstimate } from "./physical/clock-estimate.ts";
import { disciplinedClock } from "./physical/disciplined-clock.ts";
import { leapingTime, smearedTime } from "./physical/leap-smear.ts";
import { stopwatch } from "./physical/stopwatch.ts";
import { timeServer } from "./physical/time-server.ts";
import { clocksMutants, clocksScenarios } from "./scenarios.ts";

/** A run in which every message has the same delay. */
const exactly = (delayMs: number, setup: Omit<Setup, "properties" | "dials">, seed = 1): Trace => {
  const exact = scenario({
    id: "test/exact",
    title: "exact delays",
    model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
    parameters: {},
    setup: () => ({ ...setup, properties: [], dials: { delayMsMin: delayMs, delayMsMax: delayMs } }),
  });
  return runOnce(prepare(exact), { kind: "seed", seed, edits: [] }, { trace: true }).trace!;
};

const answers = ({ events }: Trace): readonly Trace["events"][number][] =>
  events.filter(({ kind }) => kind === "answer");

/** The figure of lectures 3 and 4: a, b at A; c, d at B; e, f at C; messages from b to c and from d to f. */
const figure: readonly Script[] = [
  {
    node: 0,
    calls: [
      { request: "local", args: ["a"] },
      { request: "send", args: [1, "m1"] },
    ],
  },
  { node: 1, calls: [{ request: "send", args: [2, "m2"], afterMs: 20 }] },
  { node: 2, calls: [{ request: "local", args: ["e"] }] },
];
const figureOf = <S extends object, Stamp>(clock: EventClock<S, Stamp>): Trace =>
  exactly(5, { processes: stamping(3, clock), workload: () => figure });

/** The events of the figure by name, in the order a to f: two at each process. */
const byName = (trace: Trace): readonly Trace["events"][number][] =>
  [0, 1, 2].flatMap((node) => answers(trace).filter((event) => event.node === node));
const stampsOf = (trace: Trace): readonly unknown[] =>
  byName(trace).map(({ name, data }) => (data as readonly unknown[])[name === "local" ? 1 : 2]);

describe("happens-before", () => {
  const names = ["a", "b", "c", "d", "e", "f"];
  const expected = ["ab", "ac", "ad", "af", "bc", "bd", "bf", "cd", "cf", "df", "ef"];
  const trace = figureOf(lamportClock());
  const matrix = (isBefore: (a: number, b: number) => boolean): readonly string[] =>
    names.flatMap((a, at) => names.filter((_, to) => isBefore(at, to)).map((b) => a + b));

  it("the computed happened-before relation matches the textbook example", () => {
    const computation = emptyComputation<LamportStamp>();
    const numbers = new Map<number, number>();
    for (const { id, node, name, data } of answers(trace)) {
      const seen = { kind: "indication", event: id, node, name, args: data } as unknown as PropertyEvent;
      numbers.set(id, happened(computation, seen)!.number);
    }
    const events = byName(trace).map(({ id }) => computation.events[numbers.get(id)!]!);
    expect(matrix((a, b) => happenedBefore(events[a]!, events[b]!))).toEqual(expected);
  });

  it("the order derived from the trace matches the textbook example, where event e is concurrent with a, b, c and d", () => {
    const causality = causalityOf(trace);
    const ids = byName(trace).map(({ id }) => id);
    expect(matrix((a, b) => causality.happensBefore(ids[a]!, ids[b]!))).toEqual(expected);
    for (const other of [0, 1, 2, 3]) expect(causality.concurrent(ids[4]!, ids[other]!)).toBe(true);
  });
});

describe("the stamps of the figure", () => {
  it("the textbook example has the Lamport stamps (1,A) (2,A) (3,B) (4,B) (1,C) (5,C)", () => {
    const stamps = stampsOf(figureOf(lamportClock())) as readonly LamportStamp[];
    expect(stamps.map(({ time, node }) => `(${time},${"ABC"[node]})`).join(" ")).toBe(
      "(1,A) (2,A) (3,B) (4,B) (1,C) (5,C)",
    );
  });

  it("the textbook example has the vector stamps ⟨1,0,0⟩ ⟨2,0,0⟩ ⟨2,1,0⟩ ⟨2,2,0⟩ ⟨0,0,1⟩ ⟨2,2,2⟩", () => {
    expect(stampsOf(figureOf(vectorClock()))).toEqual([
      [1, 0, 0],
      [2, 0, 0],
      [2, 1, 0],
      [2, 2, 0],
      [0, 0, 1],
      [2, 2, 2],
    ]);
  });
});

describe("incomplete clock rules", () => {
  const oneMessage = (rules: Partial<VectorRules>): readonly unknown[] => {
    const processes = stamping(2, vectorClock({ rules }));
    const workload = (): readonly Script[] => [{ node: 0, calls: [{ request: "send", args: [1, "m"] }] }];
    return stampsOf(exactly(5, { processes, workload }));
  };

  it("without an increment on receipt, a send and its receive both get the vector [1,0]", () => {
    const [sent, received] = oneMessage({ receive: mergeVectors }) as readonly VectorStamp[];
    expect([sent, received]).toEqual([
      [1, 0],
      [1, 0],
    ]);
    expect(isVectorBefore(sent!, received!)).toBe(false);
    const [a, b] = oneMessage({}) as readonly VectorStamp[];
    expect(isVectorBefore(a!, b!)).toBe(true);
  });

  it("Lamport counters alone have ties, which process ids break", () => {
    const stamps = stampsOf(figureOf(lamportClock())) as readonly LamportStamp[];
    expect(new Set(stamps.map(({ time }) => time)).size).toBeLessThan(stamps.length);
    expect(new Set(stamps.map(({ time, node }) => `${time},${node}`)).size).toBe(stamps.length);
  });
});

describe("clocks that tick 6, 8 and 10", () => {
  it("if a message's timestamp is ahead of the receiver's Lamport clock, the clock jumps to that timestamp plus one", () => {
    const start = { request: "local", args: ["start"] };
    const trace = exactly(10, {
      processes: stamping(3, tickingLamportClock({ ticks: [6, 8, 10], unitMs: 10 })),
      workload: () => [
        { node: 0, calls: [start, { request: "send", args: [1, "m1"], afterMs: 10 }] },
        {
          node: 1,
          calls: [
            start,
            { request: "send", args: [2, "m2"], afterMs: 30 },
            { request: "send", args: [0, "m4"], afterMs: 50 },
          ],
        },
        { node: 2, calls: [start, { request: "send", args: [1, "m3"], afterMs: 60 }] },
      ],
    });
    const times = new Map<string, number>();
    for (const { name, data } of answers(trace)) {
      const [, message, stamp] = data as readonly [number, string, LamportStamp];
      if (name !== "local") times.set(`${message} ${name === "sent" ? "sent" : "received"}`, stamp.time);
    }
    expect(Object.fromEntries(times)).toEqual({
      "m1 sent": 6,
      "m1 received": 16,
      "m2 sent": 24,
      "m2 received": 40,
      "m3 sent": 60,
      "m3 received": 61,
      "m4 sent": 69,
      "m4 received": 70,
    });
  });
});

describe("NTP", () => {
  const minutes = (hours: number, rest: number): number => hours * 60 + rest;

  it("NTP timestamps t1 = 3:31, t2 = 3:30, t3 = 3:31, t4 = 3:34 give δ = 2 min and θ = −2 min", () => {
    expect(ntpEstimate(minutes(3, 31), minutes(3, 30), minutes(3, 31), minutes(3, 34))).toEqual({
      offset: -2,
      delay: 2,
    });
  });

  it("NTP slews the clock for an offset below 125 ms, steps it for one below 1,000 s, and otherwise panics", () => {
    expect([0, 124.999, -124.999].map(correctionOf)).toEqual(["slew", "slew", "slew"]);
    expect([125, -125, 999_999].map(correctionOf)).toEqual(["step", "step", "step"]);
    expect([1_000_000, -1_000_000].map(correctionOf)).toEqual(["panic", "panic"]);
  });

  describe("on a clock that follows a server", () => {
    /** The client starts with this offset. Every message takes 5 ms, so the estimate is exact. */
    const disciplined = (byMs: number): readonly (readonly [string, readonly unknown[]])[] =>
      answers(
        exactly(5, {
          processes: [
            { name: "server", stack: stack(timeServer(), { links: network("time") }) },
            {
              name: "client",
              stack: stack(disciplinedClock({ server: 0, pollMs: 20, pollsMax: 10 }), { links: network("time") }),
            },
          ],
          workload: () => [{ node: 1, calls: [{ request: "measure", args: ["work", 50], until: ["elapsed"] }] }],
          plan: [{ kind: "clock-step", at: 0, node: 1, byMs }],
        }),
      ).map(({ name = "", data }) => [name, data as readonly unknown[]]);
    const argumentOf = (all: ReturnType<typeof disciplined>, wanted: string, place: number): number =>
      all.find(([name]) => name === wanted)![1][place] as number;
    const namesOf = (all: ReturnType<typeof disciplined>): readonly string[] => all.map(([name]) => name);

    it.each([-200, 200])(
      "if the wall clock is stepped to correct an offset of %d ms, a measured interval is off by that amount",
      (byMs) => {
        const all = disciplined(byMs);
        expect(namesOf(all).filter((name) => name === "stepped")).toEqual(["stepped"]);
        expect(argumentOf(all, "stepped", 0)).toBeCloseTo(-byMs, 1);
        expect(argumentOf(all, "elapsed", 1)).toBeCloseTo(50 - byMs, 1);
        expect(argumentOf(all, "elapsed", 2)).toBe(50);
      },
    );

    it.each([-124, 124])("a 50 ms interval is accurate to 25 µs while an offset of %d ms is slewed", (byMs) => {
      const all = disciplined(byMs);
      expect(namesOf(all)).toContain("slewing");
      expect(namesOf(all)).not.toContain("stepped");
      const gainedMs = argumentOf(all, "elapsed", 1) - 50;
      expect(Math.abs(gainedMs)).toBeLessThanOrEqual(0.025);
      expect(Math.sign(gainedMs)).toBe(-Math.sign(byMs));
    });

    it.each([-1_000_000, 1_000_100])("an offset of %d ms causes one panic and no correction", (byMs) => {
      const all = disciplined(byMs);
      expect(namesOf(all).toSorted()).toEqual(["elapsed", "panicked"]);
      expect(argumentOf(all, "elapsed", 1)).toBeCloseTo(50, 2);
    });
  });

  it("a clock step distorts a 50 ms interval on the wall clock, but not on the monotonic clock", () => {
    const timing = (clock: "wall" | "monotonic", byMs: number): unknown => {
      const trace = exactly(1, {
        processes: [{ name: "p", stack: stack(stopwatch({ clock }), {}) }],
        workload: () => [{ node: 0, calls: [{ request: "measure", args: ["work", 50] }] }],
        plan: [{ kind: "clock-step", at: 25, node: 0, byMs }],
      });
      return (answers(trace)[0]!.data as readonly unknown[])[1];
    };
    expect(timing("wall", -200)).toBeCloseTo(-150, 2);
    expect(timing("wall", 200)).toBeCloseTo(250, 2);
    expect(timing("monotonic", -200)).toBe(50);
  });

  it("a drift of 50 parts per million is 4.32 s a day", () => {
    expect(driftMs(50, 24 * 3_600_000)).toBe(4_320);
  });
});

describe("leap seconds", () => {
  const leap = { at: 100_000, smearMs: 40_000 };
  const every = Array.from({ length: 1_200 }, (_, tick) => tick * 100);

  it("a leap second repeats one second on a stepping clock, but a smeared clock never goes back", () => {
    const backwards = (clock: (elapsed: number) => number): number =>
      every.filter((now, at) => at > 0 && clock(now) < clock(every[at - 1]!)).length;
    expect(backwards((now) => leapingTime(now, leap))).toBe(1);
    expect(backwards((now) => smearedTime(now, leap))).toBe(0);
  });

  it("stepping and smeared clocks agree outside the smear window, and differ by at most the leap second inside it", () => {
    for (const now of every) {
      const differenceMs = leapingTime(now, leap) - smearedTime(now, leap);
      expect(differenceMs).toBeGreaterThanOrEqual(0);
      expect(differenceMs).toBeLessThan(1_000);
      if (now <= leap.at - leap.smearMs || now >= leap.at) expect(differenceMs).toBe(0);
    }
  });
});

describe("Berkeley", () => {
  it("Berkeley adjusts clocks at 3:00, 3:25 and 2:50 by +5, −20 and +15 minutes", () => {
    expect(berkeleyAdjustments([180, 205, 170])).toEqual([5, -20, 15]);
  });
});

describe("the moon is made of cheese", () => {
  /** The messages that C received, in order, with the stamps of their sending. */
  const heard = (stamps: string, seed: number): readonly { readonly text: string; readonly sentAt: unknown }[] => {
    const prepared = prepare(moonScenario, { stamps, duplication: 0, loss: 0 });
    const { trace } = runOnce(prepared, { kind: "seed", seed, edits: [] }, { trace: true, stopAtViolation: false });
    return answers(trace!)
      .filter(({ node, name }) => node === 2 && name === "deliver")
      .map(({ data }) => {
        const [, text, , sentAt] = data as readonly [number, string, unknown, unknown];
        return { text, sentAt };
      });
  };
  const question = "The moon is made of cheese!";
  const answer = "Oh no it isn't!";

  it("wall-clock timestamps can order a reply before its question, but vector clocks order the question first", () => {
    let inverted = 0;
    for (let seed = 1; seed <= 300; seed++) {
      const byTime = heard("time of day", seed);
      if (byTime.map(({ text }) => text).join() !== [answer, question].join()) continue;
      const [t2, t1] = byTime.map(({ sentAt }) => sentAt as number);
      if (t1! <= t2!) continue;
      inverted++;
      const sorted = [...byTime].sort((a, b) => (a.sentAt as number) - (b.sentAt as number));
      expect(sorted.map(({ text }) => text)).toEqual([answer, question]);
      const [v2, v1] = heard("vectors", seed).map(({ sentAt }) => sentAt as VectorStamp);
      expect(isVectorBefore(v1!, v2!)).toBe(true);
    }
    expect(inverted).toBeGreaterThan(0);
  });
});

describe("mutants of clocks", () => {
  for (const { id, scenario: home, rules, violates, equivalent, seedsMax = 2_000 } of clocksMutants) {
    it(`${id} is ${equivalent === undefined ? "found" : "not reported"}`, () => {
      const candidate = clocksScenarios.find((other) => (other as unknown as { id: string }).id === home)!;
      const prepared = prepare(candidate, {}, {}, { rules, mutant: id });
      const { verdicts } = runCampaign(prepared, { runs: seedsMax, first: violates[0]!, shrinkRunsMax: 0 });
      const broken = verdicts.filter(({ verdict }) => verdict === "violated").map(({ property }) => property);
      if (equivalent === undefined) expect(violates.some((property) => broken.includes(property))).toBe(true);
      else expect(broken).toEqual([]);
    });
  }
});
