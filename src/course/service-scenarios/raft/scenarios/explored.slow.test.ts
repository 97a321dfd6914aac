import { describe, expect, it } from "vitest";
import { type ExploreOptions, type ExploreResult, explore } from "../../../../tools/explorer/index.ts";
import { prepare } from "../../../../tools/simulator/index.ts";
import { raftExploredScenario } from "./explored.ts";

type Bounds = Parameters<typeof prepare>[1];

const search = (bounds: Bounds, options: ExploreOptions): ExploreResult =>
  explore(prepare(raftExploredScenario, bounds), { symmetry: true, crashesMax: 0, ...options });

const judged = ({ verdicts, complete }: ExploreResult) => ({
  complete,
  held: verdicts.filter(({ verdict }) => verdict === "holds").map(({ property }) => property),
  broken: verdicts.filter(({ verdict }) => verdict === "violated").map(({ property }) => property),
});

const elections = { terms: 2, entries: 2, commands: 0, replicates: false };
const oneTerm = { terms: 1, entries: 1, commands: 0 };

describe("Raft in every order of events", () => {
  it("with three servers and two terms, each server votes once per term and each term has at most one leader", () => {
    const found = search(elections, { reduction: true });
    expect(judged(found)).toEqual({ complete: true, held: ["ElectionSafety", "OneVote"], broken: [] });
    expect(found.standsFor!.distinct).toBeGreaterThan(found.distinct * 5);
    expect(found.bounds).toContain("each process: terms up to 2");
  });

  it("gets the same verdicts for one term with and without symmetry and reduction", () => {
    const all = search(oneTerm, { symmetry: false });
    expect(judged(all)).toEqual({
      complete: true,
      held: ["ElectionSafety", "LogMatching", "StateMachineSafety", "CommittedOnQuorum", "OneVote"],
      broken: [],
    });
    const orbits = search(oneTerm, {});
    // With `true`, a search this small may skip the reduction.
    const reduced = search(oneTerm, { symmetry: false, reduction: {} });
    const both = search(oneTerm, { reduction: {} });
    for (const one of [orbits, reduced, both]) expect(judged(one)).toEqual(judged(all));
    expect(orbits.standsFor!.distinct).toBe(all.distinct);
    expect(both.standsFor!.distinct).toBe(reduced.distinct);
    expect(both.distinct * 40).toBeLessThan(all.distinct);
  });

  it("Raft is safe with one crash and delayed syncs", () => {
    const found = search({ ...oneTerm, replicates: false }, { crashesMax: 1, sync: "later", reduction: true });
    expect(judged(found)).toEqual({ complete: true, held: ["ElectionSafety", "OneVote"], broken: [] });
  });

  it("Raft is safe when a joint configuration removes any two servers", () => {
    const joint = { terms: 1, entries: 3, commands: 0, changes: 1, removedAtOnce: 2 };
    const held = ["ElectionSafety", "LogMatching", "StateMachineSafety", "CommittedOnQuorum", "OneVote"];
    const found = judged(search(joint, { symmetry: false }));
    expect(found.complete).toBe(true);
    expect(found.broken).toEqual([]);
    expect(found.held).toEqual(expect.arrayContaining(held));
  });

  it("lists the timers that the search never fires", () => {
    expect(search(oneTerm, { statesMax: 10 }).bounds).toContain(
      "timers that never fire: log.quorum, log.disk, log.heartbeat",
    );
  });
});
