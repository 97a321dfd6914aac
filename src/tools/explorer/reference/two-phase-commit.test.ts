import { describe, expect, it } from "vitest";
import { explorePacked, type PackedSystem } from "../packed-search.ts";
import { managersMax, twoPhaseCommit } from "./two-phase-commit.ts";

describe("published counts of two-phase commit", () => {
  it.each([
    { managers: 3, distinct: 288, generated: 1_146, orbits: 80 },
    { managers: 5, distinct: 8_832, generated: 58_146, orbits: 314 },
  ])(
    "$managers managers give $distinct distinct states, $generated generated states and $orbits orbits",
    (published) => {
      const system = twoPhaseCommit(published.managers);
      const plain = explorePacked(system);
      expect(plain).toMatchObject({ complete: true, distinct: published.distinct, generated: published.generated });
      const orbits = explorePacked(system, { symmetry: true });
      expect(orbits).toMatchObject({ complete: true, distinct: published.orbits });
      expect(orbits.standsFor).toEqual({ distinct: published.distinct, generated: published.generated });
      expect([plain.violations.size, orbits.violations.size]).toEqual([0, 0]);
    },
  );
});

describe("the packed search", () => {
  /** A coordinator that commits as soon as it has one vote. */
  const hasty = (managers: number): PackedSystem => {
    const correct = twoPhaseCommit(managers);
    return {
      ...correct,
      stepsMax: correct.stepsMax + 1,
      successors: (low, high, out) => {
        const count = correct.successors(low, high, out);
        const isOpen = ((low >>> (2 * managers)) & 3) === 0 && ((high >>> managers) & ((1 << managers) - 1)) !== 0;
        if (!isOpen) return count;
        out[count * 2] = low | (1 << (2 * managers));
        out[count * 2 + 1] = high | (1 << (2 * managers));
        return count + 1;
      },
    };
  };

  it("the packed search finds a shortest run that breaks an invariant, with symmetry and without", () => {
    for (const symmetry of [false, true]) {
      const { violations } = explorePacked(hasty(3), { symmetry });
      // A vote is sent and received, the coordinator commits, one manager commits, and another aborts on its own.
      expect(violations.get("AC1")).toHaveLength(6);
    }
  });

  it("the packed search visits the same states in the same order as a plain breadth-first search", () => {
    const system = hasty(5);
    const states = new Map([[system.initial.join(), system.initial]]);
    const out = new Int32Array(2 * system.stepsMax);
    for (const state of states.values()) {
      const count = system.successors(...state, out);
      for (let at = 0; at < 2 * count; at += 2) states.set(`${out[at]},${out[at + 1]}`, [out[at]!, out[at + 1]!]);
    }
    const seen: string[] = [];
    explorePacked({
      ...system,
      invariants: [{ id: "seen", text: "", holds: (...state) => seen.push(state.join()) > 0 }],
    });
    expect(seen).toEqual([...states.keys()]);
  });

  it("the agreement invariant fails exactly if one manager has committed and another has aborted", () => {
    const [agreement] = twoPhaseCommit(3).invariants;
    for (let low = 0; low < 256; low++) {
      const managers = [0, 2, 4].map((place) => (low >> place) & 3);
      expect(agreement!.holds(low, 0)).toBe(!(managers.includes(2) && managers.includes(3)));
    }
  });

  it("the packed search stops at its bounds and reports that it is incomplete", () => {
    expect(explorePacked(twoPhaseCommit(9), { statesMax: 1_000 }).complete).toBe(false);
    expect(explorePacked(twoPhaseCommit(9), { bytesMax: 1 << 17 }).complete).toBe(false);
    expect(explorePacked(twoPhaseCommit(9), { expired: () => true }).complete).toBe(false);
  });

  it("rejects an invalid number of managers, and symmetry without representatives", () => {
    expect(() => twoPhaseCommit(managersMax + 1)).toThrow("managers is a whole number");
    expect(() => twoPhaseCommit(0)).toThrow("managers is a whole number");
    const { representatives: _none, ...withoutParts } = twoPhaseCommit(3);
    expect(() => explorePacked(withoutParts, { symmetry: true })).toThrow("no interchangeable parts");
  });
});
