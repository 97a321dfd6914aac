import { invariant, property } from "quorate";
import { findScenario } from "quorate/scenarios";
import { prepare, runOnce } from "quorate/simulate";
import { assertHolds, type VerdictError } from "quorate/testing";
import { describe, expect, it } from "vitest";
import { parseReplay } from "#tools";
import { warningsOf } from "../../support/warnings-of.ts";

const links = findScenario("links/perfect")!;

const thrownBy = (run: () => unknown): VerdictError => {
  try {
    run();
  } catch (error) {
    return error as VerdictError;
  }
  throw new Error("nothing was thrown");
};

describe("assertHolds", () => {
  it("returns the verdicts with their strength", () => {
    expect(assertHolds(links, { runs: 20 })[0]).toMatchObject({ verdict: "holds", strength: { runs: 20 } });
  });

  it("takes its seed and its parameters", () => {
    const casesOf = (seed: number, messages: number) =>
      assertHolds(links, { runs: 2, seed, parameters: { messages } }).map(({ exercised }) => exercised);
    expect(casesOf(1, 9)[0]).toBeGreaterThan(casesOf(1, 2)[0]!);
    expect(casesOf(3, 9)).not.toEqual(casesOf(1, 9));
  });

  it("throws an error with the diagram and a replay string for a violation", () => {
    const { message, replay } = thrownBy(() =>
      assertHolds(links, { model: { nodes: "crash-recovery" }, file: "a.ts" }),
    );
    expect(message).toMatch(/^links\/perfect violates: PL2\n[\s\S]*random runs with seeds from 1 [\s\S]*│/);
    expect(message).toContain(`npx quorate replay ${replay} a.ts`);
    const { parameters, model, source, property } = parseReplay(replay!);
    const { violations } = runOnce(prepare(links, parameters, model), source, { stopAtViolation: false });
    expect(violations.map((violation) => violation.property)).toContain(property);
  });

  it("warns of a result that nobody reads, since a test that passes prints no report", async () => {
    const refusing = property({
      id: "P",
      kind: "safety",
      text: "Nothing happens.",
      init: () => null,
      on(_, __, report) {
        report.premise();
        return false;
      },
    });
    const doubtful = { ...links, setup: () => ({ ...prepare(links).setup, properties: [refusing] }) };
    const warnings = await warningsOf(async () => assertHolds(doubtful, { runs: 2 }));
    expect(() => assertHolds(doubtful, { runs: 2, strict: true })).toThrow(/leaves undecided: P.*Warning: /s);
    expect(warnings[0]).toMatchObject({ code: "QUORATE_REMARK", message: expect.stringContaining("returned false") });
  });

  it("shows a property only the states of real runs", () => {
    const sizes = new Set<number>();
    const seeing = invariant<object>("I", "It sees all.", (all) => sizes.add(all.length).size > 0);
    const setup = () => ({ ...prepare(links).setup, f: 0, faults: { crashes: 0 }, properties: [seeing] });
    assertHolds({ ...links, setup }, { runs: 2 });
    expect(sizes.size).toBe(1);
  });

  it("does not pass a scenario in which nothing was checked", () => {
    const { setup } = prepare(links);
    const idle = { ...links, setup: () => ({ ...setup, workload: () => [] }) };
    expect(() => assertHolds(idle, { runs: 2 })).toThrow(/leaves undecided/);
    expect(() => assertHolds({ ...links, setup: () => ({ ...setup, properties: [] }) })).toThrow(/no property/);
    expect(() => assertHolds(links, { runs: 0 })).toThrow(/runs must be/);
  });
});
