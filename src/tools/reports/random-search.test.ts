import { describe, expect, it } from "vitest";
import { findScenario } from "../../course/lab/index.ts";
import { type AnyScenario, prepare, type Scenario } from "../simulator/index.ts";
import { decideCell } from "./cell.ts";
import { randomSearch } from "./random-search.ts";

const links = findScenario("links/perfect")!;
const broken = prepare(links, {}, { nodes: "crash-recovery" });

describe("randomSearch", () => {
  it("after the first violation of a requested property, the search stops once `runsAfter` more runs are done", () => {
    const runsWith = (runsAfter: number, isWanted = () => true) =>
      randomSearch(broken, { runs: 200, shrinkRunsMax: 1, until: { isWanted, runsAfter } }).runs;
    expect(runsWith(1)).toBe(runsWith(0) + 1);
    expect(runsWith(0, () => false)).toBeGreaterThan(runsWith(1));
  });

  it("if `until` stops the search early, the counterexample is still shrunk", () => {
    const eventsWith = (shrinkRunsMax: number) => {
      const until = { isWanted: () => true, runsAfter: 0 };
      const [first] = randomSearch(broken, { runs: 200, shrinkRunsMax, until }).counterexamples.values();
      return first!.events;
    };
    expect(eventsWith(500)).toBeLessThan(eventsWith(1));
  });

  it("shrinking reports its progress, and gives each violated property its share of the time", () => {
    const shares = new Set<number>();
    const shortest = new Map<string, number>();
    const { counterexamples } = randomSearch(prepare(links, {}, { network: "arbitrary" }), {
      runs: 200,
      shrinkRunsMax: 64,
      shrinkExpired: (share) => shares.add(share).size === 0,
      shrinkProgress: (property, events) => void shortest.set(property, events),
    });
    const { size } = counterexamples;
    expect(size).toBeGreaterThan(1);
    expect([...shares]).toEqual(Array.from({ length: 2 * size }, (_, at) => (at + 1) / 2 / size));
    for (const [property, { events }] of counterexamples) expect(shortest.get(property)).toBeGreaterThanOrEqual(events);
  });

  it("a limit on steps ends shrinking at the same counterexample, however often the clock is read", () => {
    const shrunk = (shrinkStepsMax: number, more = {}) =>
      randomSearch(broken, { runs: 200, shrinkStepsMax, ...more }).counterexamples.get("PL2")!;
    const few = shrunk(100);
    const many = shrunk(1e9);
    expect([few.reachedStepsMax, many.reachedStepsMax]).toEqual([true, undefined]);
    expect(few.events).toBeGreaterThan(many.events);
    expect(shrunk(100, { shrinkExpired: () => false }).source).toEqual(few.source);
  });

  it("reports no property as holding if a handler threw in any run", () => {
    const scenario = links as unknown as Scenario;
    const throwsSometimes = {
      ...scenario,
      setup: (...args: Parameters<Scenario["setup"]>) => {
        const setup = scenario.setup(...args);
        const unknownRequest = [{ node: 0, calls: [{ request: "no-such-request", args: [] }] }];
        let runs = 0;
        return { ...setup, workload: (draw: never) => (++runs > 20 ? unknownRequest : setup.workload(draw)) };
      },
    } as unknown as AnyScenario;
    const { outcome, verdicts } = decideCell(prepare(throwsSometimes), { runs: 30, shrinkRunsMax: 1 }, 0);
    expect(outcome).toBe("violated");
    expect(new Set(verdicts.map(({ verdict }) => verdict))).toEqual(new Set(["violated", "unknown"]));
  });
});
