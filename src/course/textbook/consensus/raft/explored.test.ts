import { describe, expect, it } from "vitest";
import { explore } from "../../../../tools/explorer/index.ts";
import { prepare } from "../../../../tools/simulator/index.ts";
import { figure2Scenario } from "./figure-2.scenario.ts";
import { figure2Mutants } from "./known-bugs.ts";

const search = (bounds: Parameters<typeof prepare>[1], rules: object = {}) => {
  const prepared = prepare(figure2Scenario, { user: "leader", ...bounds }, {}, { rules });
  const { complete, verdicts } = explore(prepared, { symmetry: true, reduction: true, crashesMax: 0 });
  const judged = (wanted: string) =>
    verdicts.filter(({ verdict }) => verdict === wanted).map(({ property }) => property);
  return { complete, held: judged("holds"), violated: judged("violated") };
};

// `npm run campaign` also searches two terms and two entries.
describe("figure 2 in every order of events, three servers", () => {
  it("Raft is safe in every order of events for one term with one entry", () => {
    expect(search({ terms: 1, entries: 1 })).toEqual({
      complete: true,
      held: ["ElectionSafety", "LeaderAppendOnly", "LogMatching", "StateMachineSafety", "CommittedOnQuorum", "OneVote"],
      violated: [],
    });
  });

  it("Raft is safe in every order of events for the elections of two terms", () => {
    expect(search({ terms: 2, commands: 0 })).toEqual({
      complete: true,
      held: ["ElectionSafety", "OneVote"],
      violated: [],
    });
  });

  it("two leaders are elected if a server may vote twice", () => {
    const { rules } = figure2Mutants.find(({ id }) => id === "raft-figure-2/votes-twice")!;
    expect(search({ terms: 1, commands: 0 }, rules).violated).toContain("ElectionSafety");
  });
});
