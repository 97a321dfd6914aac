import { describe, expect, it } from "vitest";
import type { RaftRules } from "../../../../service/consensus/raft/raft-rules.ts";
import { type ExploreOptions, type ExploreResult, explore, reach } from "../../../../tools/explorer/index.ts";
import { prepare } from "../../../../tools/simulator/index.ts";
import { raftMutants } from "../known-bugs.ts";
import { raftExploredScenario } from "./explored.ts";

type Bounds = Parameters<typeof prepare>[1];

const search = (bounds: Bounds, options: ExploreOptions, rules: Partial<RaftRules> = {}): ExploreResult =>
  explore(prepare(raftExploredScenario, bounds, {}, { rules }), { symmetry: true, crashesMax: 0, ...options });

const judged = ({ verdicts, complete }: ExploreResult) => ({
  complete,
  held: verdicts.filter(({ verdict }) => verdict === "holds").map(({ property }) => property),
  broken: verdicts.filter(({ verdict }) => verdict === "violated").map(({ property }) => property),
});

const rulesOf = (id: string): Partial<RaftRules> =>
  raftMutants.find((mutant) => mutant.id === id)!.rules as Partial<RaftRules>;

describe("exhaustive search finds known bugs of Raft", () => {
  it.each([
    ["raft/R7", "LeaderCompleteness"],
    ["raft/R16", "protocol"],
  ])("the search finds that bug %s violates %s", (id, property) => {
    const found = search({ terms: 2, entries: 2, commands: 1 }, { statesMax: 20_000, first: property }, rulesOf(id));
    expect(judged(found).broken).toContain(property);
  });

  const searchFor = (id: string, property: string, bounds: Bounds, options: ExploreOptions): readonly string[] => {
    const prepared = prepare(raftExploredScenario, bounds, {}, { rules: rulesOf(id) });
    const properties = prepared.setup.properties.filter((one) => one.id === property);
    return judged(explore({ ...prepared, setup: { ...prepared.setup, properties } }, { crashesMax: 0, ...options }))
      .broken;
  };

  it("finds bug raft/R17, in which a read's heartbeat reaches a follower before the leader's entries", () => {
    const bounds = { terms: 2, entries: 2, commands: 1, reads: 1 };
    const broken = searchFor("raft/R17", "StateMachineSafety", bounds, { symmetry: true, statesMax: 60_000 });
    expect(broken).toEqual(["StateMachineSafety"]);
  });

  it("finds bug membership/M5, in which the new voter commits alone while the old voters elect another leader", () => {
    const bounds = { terms: 2, entries: 3, commands: 0, changes: 1, removedAtOnce: 2 };
    const broken = searchFor("membership/M5", "LeaderCompleteness", bounds, { statesMax: 200_000 });
    expect(broken).toEqual(["LeaderCompleteness"]);
  });

  const figure8 = (rules: Partial<RaftRules>, statesMax: number) =>
    reach(prepare(raftExploredScenario, { terms: 4, entries: 2, commands: 0, entriesPerMessage: 1 }, {}, { rules }), {
      stages: ["figure-8-a", "figure-8-b", "figure-8-c"],
      beyond: "violation",
      crashesMax: 0,
      statesMax,
    });

  it("finds bug raft/R1 (figure 8) with three servers by searching through intermediate goals", () => {
    const found = figure8(rulesOf("raft/R1"), 400_000);
    expect([found.outcome, found.run?.property]).toEqual(["violated", "LeaderCompleteness"]);
    expect(figure8({}, 3_000).outcome).toBe("unknown");
  });
});
