import { describe, expect, it } from "vitest";
import { findScenario, mutants } from "../../../course/lab/index.ts";
import { type AnyProperty, property } from "../../checkers/index.ts";
import { type AnyScenario, type Prepared, prepare, scenario } from "../../simulator/index.ts";
import { explore } from "../explore.ts";
import type { ExploreOptions } from "../explore-options.ts";
import type { ExploreResult } from "../results/explore-result.ts";
import {
  insistingScenario,
  pesteredScenario,
  philosophersScenario,
  ringScenario,
} from "../test-support/lasso-protocols.ts";
import { decideLiveness } from "./liveness.ts";

type Given = NonNullable<Parameters<typeof prepare>[1]>;

const search = (
  tried: AnyScenario,
  parameters: Given = {},
  options: ExploreOptions = {},
  model: Parameters<typeof prepare>[2] = {},
): ExploreResult => explore(prepare(tried, parameters, model), { liveness: true, crashesMax: 0, ...options });

const judged = ({ verdicts }: ExploreResult, id: string): string => {
  const { verdict, clause } = verdicts.find(({ property: other }) => other === id)!;
  return clause === undefined ? verdict : `${verdict}: ${clause}`;
};

describe("philosophers (a livelock in a cycle)", () => {
  it("philosophers who retry for the second fork livelock, and the shortest lasso is reported", () => {
    const found = search(philosophersScenario, { manners: "waits" });
    const run = found.counterexamples.get("EAT")!;
    expect(judged(found, "EAT")).toBe("violated: process Plato is never done: the last 16 events repeat forever");
    // Each takes one fork and is refused the other. In the cycle, each retries and is refused again.
    expect(run.steps).toBe(8);
    expect(run.trace.events.length - run.loop!).toBe(16);
    const said = run.trace.events.slice(run.loop).flatMap(({ kind, data }) => (kind === "deliver" ? [data] : []));
    expect(said.toSorted()).toEqual(["busy", "busy", "take", "take"]);
  });

  it("philosophers who return the first fork after a refusal can livelock in lockstep", () => {
    const run = search(philosophersScenario, { manners: "polite" }).counterexamples.get("EAT")!;
    const said = run.trace.events.slice(run.loop).flatMap(({ kind, data }) => (kind === "deliver" ? [data] : []));
    expect(said.filter((each) => each === "back")).toHaveLength(2);
  });

  it("philosophers who take the same fork first are proved to eat", () => {
    for (const manners of ["waits", "polite"]) {
      const { verdicts, complete } = search(philosophersScenario, { manners, ordered: true });
      expect([verdicts[0]!.verdict, verdicts[0]!.strength.by, complete]).toEqual(["holds", "exhaustive", true]);
    }
  });
});

it("a proof with crashes on a reliable network says that the messages of a crashed sender were never lost", () => {
  const broadcast = findScenario("broadcast/best-effort")!;
  const { verdicts } = search(broadcast, { n: 2, messages: 1 }, { crashesMax: 1 }, { network: "reliable" });
  expect(verdicts.find(({ property }) => property === "BEB1")).toMatchObject({
    verdict: "holds",
    notTried: "messages that are lost because their sender crashes",
  });
});

describe("fair loss", () => {
  it("a fair-loss network eventually delivers a message that is retransmitted forever", () => {
    expect(judged(search(insistingScenario), "HEARD")).toBe("holds");
  });

  it("a message to a crashed process is never delivered, so the sender retransmits forever", () => {
    const found = search(insistingScenario, {}, { crashesMax: 1 });
    expect(judged(found, "HEARD")).toContain("process p1 is never done: the last 3 events repeat forever");
    const { trace, loop } = found.counterexamples.get("HEARD")!;
    expect(trace.events.slice(loop).map(({ kind }) => kind)).toEqual(["timer", "request", "send"]);
  });
});

describe("a token ring", () => {
  it("a token ring is live if every tick passes the token on", () => {
    for (const n of [2, 3, 5]) expect(judged(search(ringScenario, { n }), "TOKEN")).toBe("holds");
  });

  it("a token ring is not live if a random draw decides, because draws are not subject to fairness", () => {
    expect(judged(search(ringScenario, { lazy: true }), "TOKEN")).toContain("violated: process p1 is never done");
  });

  it("under timing assumptions, liveness is unknown if a violating cycle exists, and holds if none does", () => {
    const timing = { timing: "eventually-synchronous" } as const;
    expect(judged(search(ringScenario, { lazy: true }, {}, timing), "TOKEN")).toContain(
      "may violate the timing assumptions",
    );
    expect(judged(search(ringScenario, {}, {}, timing), "TOKEN")).toBe("holds");
  });
});

describe("traitors", () => {
  it("traitors who send forever can starve a process that waits for silence", () => {
    for (const network of ["multiset", "set"] as const) {
      const found = search(pesteredScenario, {}, { traitors: 1, network });
      expect(judged(found, "QUIET")).toContain("process p2 is never done: the last");
      const { trace, loop } = found.counterexamples.get("QUIET")!;
      expect(trace.events.slice(loop).map(({ kind }) => kind)).toEqual(expect.arrayContaining(["deliver", "timer"]));
    }
  });

  it("traitors who send at most two messages cannot starve a process that waits for silence", () => {
    for (const network of ["multiset", "set"] as const)
      expect(judged(search(pesteredScenario, {}, { traitors: 1, liesMax: 2, network }), "QUIET")).toBe("holds");
  });

  const broadcast = findScenario("byzantine/reliable-broadcast")!;
  const byInterruptions = { order: "few interruptions first", liesMax: 5, statesMax: 2_000 } as const;
  const totalityOf = (prepared: Prepared, options: ExploreOptions): string => {
    const { verdict } = decideLiveness(prepared, options, prepared.setup.properties.find(({ id }) => id === "BRB5")!);
    return `${verdict.verdict}: ${verdict.clause ?? ""}`;
  };

  it("traitors break totality of an echo-only broadcast: some processes never deliver (bft/echo-only, BRB5)", () => {
    const { rules } = mutants.find(({ id }) => id === "bft/echo-only")!;
    const broken = totalityOf(prepare(broadcast, {}, {}, { rules }), byInterruptions);
    expect(broken).toMatch(/never delivers any: nothing more happens, and the traitors are silent$/);
    expect(totalityOf(prepare(broadcast), byInterruptions)).toContain("unknown: the search is incomplete");
  });

  it("traitors who stay silent do not break totality of the correct broadcast (BRB5)", () => {
    expect(totalityOf(prepare(broadcast), { liesMax: 0 })).toBe("holds: ");
  });
});

describe("a quiescent counterexample", () => {
  it("a bounded search finds that one silent traitor of three processes blocks the quorums (BRB1)", () => {
    const found = search(findScenario("byzantine/reliable-broadcast")!, { n: 3 }, { liesMax: 0, timeoutsMax: 1 });
    expect(judged(found, "BRB1")).toMatch(/^violated: .*: nothing more happens, and the traitors are silent$/);
  });

  it("if a run is stuck only because it has reached timeoutsMax, it is not reported as a counterexample", () => {
    const clause = judged(search(ringScenario, {}, { timeoutsMax: 1 }), "TOKEN");
    expect(clause).toMatch(
      /^unknown: no run gets stuck in \d+ states\. Infinite runs were not checked, because the number of timeouts is limited/,
    );
  });
});

describe("two-phase commit", () => {
  const blocking = (crashesMax: number): ExploreResult =>
    search(
      findScenario("commit/two-phase")!,
      { participants: 1, transactions: 1, noOneIn: 0, nonBlocking: true },
      { crashesMax, network: "set" },
      { network: "reliable", nodes: "crash-stop" },
    );

  it("two-phase commit blocks if the coordinator crashes: a prepared participant stays in doubt forever (NBAC1)", () => {
    const found = blocking(1);
    expect(judged(found, "NBAC1")).toMatch(/^violated: participant 1 never decides .* in doubt/);
    expect(judged(found, "AC4")).toBe("holds");
    expect(found.counterexamples.get("NBAC1")!.trace.events.some(({ kind }) => kind === "crash")).toBe(true);
  });

  it("two-phase commit terminates within a bound of no crashes, and the verdict names that bound (AC4)", () => {
    const found = blocking(0);
    expect(found.verdicts.find(({ property }) => property === "AC4")).toMatchObject({
      verdict: "holds",
      notTried: expect.stringContaining("crashes, which the given bounds leave out"),
    });
  });
});

describe("liveness is not decided", () => {
  const of = (options: ExploreOptions): string => judged(search(philosophersScenario, {}, options), "EAT");

  it("liveness is not decided if the model has traitors but the search has none", () => {
    const { setup, ...rest } = prepare(ringScenario, {}, { nodes: "byzantine" });
    const among = explore({ ...rest, setup: { ...setup, faults: { traitors: 0 } } }, { liveness: true });
    expect(judged(among, "TOKEN")).toBe("unknown: traitors were not tried");
  });

  it("liveness says that it leaves out losses if a multiset stands for a lossy network", () => {
    const { verdicts } = search(ringScenario, {}, { network: "multiset" }, { network: "fair-loss" });
    expect(verdicts.find(({ property }) => property === "TOKEN")).toMatchObject({
      verdict: "holds",
      notTried: expect.stringContaining("losses"),
    });
  });

  it("liveness is not decided unless it is requested", () => {
    expect(of({ liveness: false })).toBe("unknown: liveness is not decided by this search");
  });

  it("liveness is not decided if the search is incomplete or timeouts are bounded", () => {
    expect(of({ depthMax: 5 })).toContain("the search is incomplete");
    expect(of({ statesMax: 10 })).toContain("the search is incomplete");
    expect(of({ timeoutsMax: 3 })).toContain("a fair run has no such limit");
  });

  it("liveness is undecided if some obligation is always pending, but not always the same one", () => {
    const turns: AnyProperty = property<{ turn: number }>({
      id: "TURNS",
      kind: "liveness",
      text: "No obligation stays pending forever.",
      init: () => ({ turn: 0 }),
      on(s, { kind, node }, report) {
        report.premise();
        if (kind === "indication") s.turn = node;
      },
      pending: ({ turn }) => `the turn of ${turn}`,
    });
    const ring = prepare(ringScenario, {});
    const asked = prepare(
      scenario({
        id: "test/turns",
        title: "turns",
        model: ring.model,
        parameters: {},
        setup: () => ({ ...ring.setup, properties: [turns] }),
      }),
    );
    const { verdicts } = explore(asked, { liveness: true, crashesMax: 0 });
    expect(verdicts[0]!.clause).toContain("though not always the same");
  });

  it("liveness is still decided after the safety search has used up its time, but not after the overall deadline", () => {
    const given = { manners: "waits", ordered: true };
    const shared = search(philosophersScenario, given, { isPast: (part) => part <= 0.75 });
    expect([shared.cut, judged(shared, "EAT")]).toEqual(["time", "holds"]);
    expect(judged(search(philosophersScenario, given, { isPast: () => true }), "EAT")).toContain("every state: time");
  });

  it("the symmetry and reduction options do not change a liveness verdict", () => {
    const plain = search(philosophersScenario, { manners: "waits" });
    const both = search(philosophersScenario, { manners: "waits" }, { symmetry: [[2, 3]], reduction: true });
    expect(judged(both, "EAT")).toBe(judged(plain, "EAT"));
  });
});

describe("a liveness property that reports a violation itself", () => {
  const ring = prepare(ringScenario, {});
  const reporting = (fields: object, options: ExploreOptions) => {
    const own = { id: "OWN", kind: "liveness", text: "", init: () => ({}), pending: () => null, ...fields } as const;
    const setup = () => ({ ...ring.setup, properties: [property(own as never)] });
    return judged(
      search(scenario({ id: "test/own", title: "", model: ring.model, parameters: {}, setup }), {}, options),
      "OWN",
    );
  };
  const at = (wanted: string): Pick<AnyProperty, "on"> => ({
    on: (_s, { kind }, report) => (kind === wanted ? report.violated("wrong") : report.premise()),
  });

  it.each([{}, { timeoutsMax: 3 }, { order: "depth-first" }] as const)(
    "is violated, with the options %o",
    (options) => {
      expect(["boot", "indication"].map((kind) => reporting(at(kind), options))).toEqual([
        "violated: wrong",
        "violated: wrong",
      ]);
      expect(reporting(at("crash"), options)).not.toContain("violated:");
    },
  );

  it.each([{}, { timeoutsMax: 3 }])("is undecided if only its `end` reports, with the options %o", (options) => {
    const end: AnyProperty["end"] = (_s, _prospect, report) => report.violated("not done");
    expect(reporting({ end }, options)).toMatch(/^unknown: its `end` reports a violation/);
    for (const kind of ["boot", "indication"]) expect(reporting({ ...at(kind), end }, options)).toBe("violated: wrong");
  });
});
