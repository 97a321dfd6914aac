import { describe, expect, it } from "vitest";
import { type AnyScenario, prepare } from "../../simulator/index.ts";
import { drawDiagram } from "../../trace/index.ts";
import { explore } from "../explore.ts";
import type { ExploreOptions } from "../explore-options.ts";
import type { ExploreResult } from "../results/explore-result.ts";
import { abdReference } from "./abd.ts";
import { paxosReference } from "./paxos.ts";
import { singleCopyReference } from "./single-copy.ts";

const search = (scenario: AnyScenario, clients: number, servers: number, options: ExploreOptions = {}): ExploreResult =>
  explore(prepare(scenario, { clients, servers }), options);

const counted = ({ distinct, complete, verdicts }: ExploreResult): object => ({
  distinct,
  complete,
  verdicts: verdicts.map(({ property, verdict }) => `${property} ${verdict}`),
});

describe("published counts of Stateright, on ordinary modules", () => {
  it("single-copy register with 2 clients and 1 server has 93 states", () => {
    const found = search(singleCopyReference, 2, 1);
    expect(counted(found)).toEqual({ distinct: 93, complete: true, verdicts: ["LIN holds"] });
  });

  // Stateright stops at the first state that violates linearizability and has a read's reply in transit. That state has
  // depth 7. There are 54 states up to that depth and 8 deeper ones.
  it("single-copy register with 2 clients and 2 servers has 54 states to depth 7, and 62 in all", () => {
    const toSeven = search(singleCopyReference, 2, 2, { goesOn: true, depthMax: 7 });
    expect(counted(toSeven)).toEqual({ distinct: 54, complete: false, verdicts: ["LIN violated"] });
    const all = search(singleCopyReference, 2, 2, { goesOn: true });
    expect(counted(all)).toEqual({ distinct: 62, complete: true, verdicts: ["LIN violated"] });
  });

  it("single-copy register with 2 servers has a four-step counterexample in which a get misses a finished put", () => {
    const run = search(singleCopyReference, 2, 2).counterexamples.get("LIN")!;
    expect(run.steps).toBe(4);
    expect(run.events).toBe(4);
    const delivered = run.trace.events.filter(({ kind }) => kind === "deliver").map(({ data }) => data);
    expect(delivered).toMatchObject([
      { kind: "put", value: "A" },
      { kind: "putOk" },
      { kind: "get" },
      { kind: "getOk", value: null },
    ]);
    expect(drawDiagram(run.trace, { ascii: true })).toContain("getOk(request 4, value null)");
  });

  it("ABD with 2 clients and 2 servers has 544 states", () => {
    const found = search(abdReference, 2, 2);
    expect(counted(found)).toEqual({ distinct: 544, complete: true, verdicts: ["LIN holds"] });
  });

  it("single-decree Paxos with 2 clients and 3 servers has 16,668 states", () => {
    const found = search(paxosReference, 2, 3);
    expect(counted(found)).toEqual({ distinct: 16_668, complete: true, verdicts: ["LIN holds"] });
  });

  it("a depth-first search visits the same states as a breadth-first one", () => {
    const { generated } = search(paxosReference, 2, 3);
    expect(search(paxosReference, 2, 3, { order: "depth-first" })).toMatchObject({ distinct: 16_668, generated });
    expect(search(abdReference, 2, 2, { order: "depth-first" }).distinct).toBe(544);
  });

  it("a bound on depth, on states or on time leaves the verdict unknown", () => {
    for (const options of [{ depthMax: 5 }, { statesMax: 1_000 }, { expired: () => true }, { bytesMax: 100_000 }]) {
      const { complete, verdicts, cut } = search(paxosReference, 2, 3, options);
      expect(complete).toBe(false);
      expect(cut).not.toBe(null);
      expect(verdicts.map(({ verdict }) => verdict)).toEqual(["unknown"]);
    }
  });

  it("an incomplete search reports its unexpanded states, its depth and its progress in the last level", () => {
    // With depthMax d, the search expands the states up to depth d - 1 and leaves those at depth d unexpanded.
    const upTo = (depthMax: number): ReturnType<typeof search> => search(paxosReference, 2, 3, { depthMax });
    const five = upTo(5);
    const six = upTo(6);
    expect(five).toMatchObject({ depth: 5, cut: "depth", open: five.lastLevel!.states, lastLevel: { taken: 0 } });
    expect(six.distinct - six.open).toBe(five.distinct);
    // The state limit is checked periodically, and here stops the search in the middle of a level.
    const cut = search(paxosReference, 2, 3, { statesMax: 3_000 });
    const above = upTo(cut.depth);
    expect(cut.lastLevel!.states).toBe(above.open);
    expect(cut.distinct - cut.open).toBe(above.distinct - above.open + cut.lastLevel!.taken);
    expect(search(paxosReference, 2, 3).lastLevel).toBeUndefined();
  });
});
