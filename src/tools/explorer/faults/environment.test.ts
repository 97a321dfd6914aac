import { describe, expect, it } from "vitest";
import { fixedAndFreshSeeds } from "../../../../test/support/scale.ts";
import {
  type Links,
  type Log,
  type Module,
  network,
  type Port,
  type Signed,
  type SystemModel,
  stack,
} from "../../../model/index.ts";
import { type AnyProperty, property } from "../../checkers/index.ts";
import {
  type Goal,
  type Prepared,
  prepare,
  runCampaign,
  type Script,
  type Setup,
  scenario,
} from "../../simulator/index.ts";
import { drawDiagram } from "../../trace/index.ts";
import { explore } from "../explore.ts";
import type { ExploreOptions } from "../explore-options.ts";
import { reach } from "../reach.ts";
import { smallProtocol } from "../test-support/small-protocols.ts";
import { partitionsOf } from "./partitions.ts";

const asynchronous: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" };

interface Says extends Port {
  readonly requests: { readonly say: (value: string) => void };
  readonly indications: { readonly heard: (value: string) => void };
}

type Teller = Module<{ provides: Says; uses: { links: Links<string> }; state: Record<never, never> }>;

/** Sends each value to all other processes. */
const teller: Teller = {
  name: "teller",
  source: "this test",
  init: () => ({}),
  upon: {
    request: {
      say(_s, io, value) {
        for (const node of io.nodes) if (node !== io.self) io.links.send(node, value);
      },
    },
    links: { deliver: (_s, io, _from, value) => io.up.heard(value) },
  },
};

type Signer = Module<{ provides: Says; uses: { links: Links<Signed<string>> }; state: Record<never, never> }>;

/** Sends signed values to all other processes, and accepts only values signed by process 0. */
const signer: Signer = {
  name: "signer",
  source: "this test",
  init: () => ({}),
  upon: {
    request: {
      say(_s, io, value) {
        for (const node of io.nodes) if (node !== io.self) io.links.send(node, io.sign(value));
      },
    },
    links: {
      deliver(_s, io, _from, signed) {
        if (signed.signer === 0 && io.verify(signed)) io.up.heard(signed.body);
      },
    },
  },
};

/** A property: the distinct (node, value) pairs of the `heard` indications always satisfy `allowed`. */
const heard = (id: string, allowed: (values: readonly (readonly [number, unknown])[]) => boolean): AnyProperty =>
  property<{ readonly values: [number, unknown][] }>({
    id,
    kind: "safety",
    text: "What is heard is as it should be.",
    init: () => ({ values: [] }),
    on(s, { kind, name, node, args, event }, report) {
      if (kind !== "indication" || name !== "heard") return;
      report.premise();
      if (s.values.some(([at, value]) => at === node && value === args[0])) return;
      s.values.push([node, args[0]]);
      if (!allowed(s.values))
        report.violated(`${s.values.map(([at, value]) => `${at} hears ${String(value)}`).join()}`, event);
    },
  });

const agree = heard("AGREE", (values) => new Set(values.map(([, value]) => value)).size === 1);
const inOrder = heard("ORDER", (values) =>
  values.every(
    ([at, value], index) => value === `${values.slice(0, index).filter(([node]) => node === at).length + 1}`,
  ),
);
const genuine = heard("GENUINE", (values) => values.every(([, value]) => value === "yes"));

const says = (...values: readonly string[]): readonly Script[] => [
  { node: 0, calls: values.map((value) => ({ request: "say", args: [value] })) },
];

const prepared = (
  one: Teller | Signer,
  n: number,
  properties: readonly AnyProperty[],
  scripts: readonly Script[],
  model: Partial<SystemModel>,
  setup: Partial<Setup> = {},
): Prepared => {
  const bound = stack(one as Teller, { links: network<string>("links") });
  return prepare(
    scenario({
      id: "test/world",
      title: "world",
      model: { ...asynchronous, ...model },
      parameters: {},
      setup: () => ({
        processes: Array.from({ length: n }, (_, at) => ({ name: `p${at + 1}`, stack: bound })),
        workload: () => scripts,
        properties,
        faults: { crashes: 0 },
        ...setup,
      }),
    }),
  );
};

const explored = (what: Prepared, options: ExploreOptions = {}): readonly string[] =>
  explore(what, options).verdicts.map(({ property: id, verdict }) => `${id} ${verdict}`);

/** The verdicts from enumerating runs in the simulator, for comparison. */
const enumerated = (what: Prepared, runs = 1_500): readonly string[] =>
  runCampaign(what, { exhaustive: true, runs, shrinkRunsMax: 0 }).verdicts.map(
    ({ property: id, verdict }) => `${id} ${verdict}`,
  );

describe("partitions", () => {
  const numbers = prepared(teller, 2, [inOrder], says("1", "2"), { network: "fair-loss" });

  it("partitions drop messages on a lossy network, which leaves a gap on a FIFO link", () => {
    const ordered = { network: "ordered", lossesMax: 0 } as const;
    expect(explored(numbers, ordered)).toEqual(["ORDER holds"]);
    expect(explored(numbers, { ...ordered, partitionsMax: 1 })).toEqual(["ORDER violated"]);
    const run = explore(numbers, { ...ordered, partitionsMax: 1 }).counterexamples.get("ORDER")!;
    const drawn = drawDiagram(run.trace, { only: run.slice, ascii: true });
    expect(drawn).toContain("partition p1 | p2 (full)");
    expect(drawn).toContain("partition ends");
    expect(run.events).toBe(4);
  });

  it("partitions only delay messages on a reliable network", () => {
    const reliable = prepared(teller, 2, [inOrder], says("1", "2"), {});
    expect(explored(reliable, { network: "ordered", partitionsMax: 2 })).toEqual(["ORDER holds"]);
  });

  it("partitions add no violations on an unordered network", () => {
    const compared = new Set<boolean>();
    for (const seed of fixedAndFreshSeeds(12, 0)) {
      const small = prepare(smallProtocol, { seed });
      const bounded = { statesMax: 20_000 } as const;
      const without = explore(small, bounded);
      const within = explore(small, { ...bounded, partitionsMax: 1 });
      if (!without.complete && without.cut !== "violation") continue;
      const isViolated = without.verdicts[0]!.verdict === "violated";
      expect(within.verdicts[0]!.verdict === "violated", `seed ${seed}`).toBe(isViolated);
      compared.add(isViolated);
    }
    expect(compared).toEqual(new Set([true, false]));
  });

  it("partitions are enumerated in every form: full, one-way and bridge", () => {
    expect(partitionsOf([0, 1, 2], ["full"])).toHaveLength(3);
    expect(partitionsOf([0, 1, 2], ["one-way"])).toHaveLength(6);
    expect(partitionsOf([0, 1, 2], ["bridge"])).toEqual([
      { form: "bridge", left: [1, 0], right: [0, 2] },
      { form: "bridge", left: [0, 1], right: [1, 2] },
      { form: "bridge", left: [0, 2], right: [2, 1] },
    ]);
  });
});

describe("traitors", () => {
  const vocabulary = [{ body: "yes" }, { body: "no" }];
  const byzantine = { nodes: "byzantine" } as const;

  it("traitors can equivocate: two processes receive different values from the third", () => {
    const told = prepared(teller, 3, [agree], says("yes"), byzantine, {
      f: 1,
      vocabulary,
      faults: { candidates: [0] },
    });
    expect(explored(told)).toEqual(["AGREE violated"]);
    expect(enumerated(told)).toEqual(["AGREE violated"]);
    const run = explore(told).counterexamples.get("AGREE")!;
    expect(run.events).toBe(2);
    expect(run.trace.events.map(({ kind, name }) => `${kind} ${name ?? ""}`)).toContain("fault byzantine begin");
  });

  it("traitors cannot forge signatures, and replay only those that they received", () => {
    const forged = ["yes", "no"].map((body) => ({ body: { signer: 0, body, proof: new Uint8Array([1]) } }));
    const setup = { f: 1, vocabulary: forged, faults: { candidates: [2] } };
    const signed = prepared(signer, 3, [genuine], says("yes"), byzantine, setup);
    expect(explored(signed)).toEqual(["GENUINE holds"]);
    expect(enumerated(signed, 2_000)).not.toContain("GENUINE violated");
    const run = explore(prepared(signer, 3, [heard("NONE", () => false)], [], byzantine, setup));
    expect(run.verdicts[0]).toMatchObject({ verdict: "unknown", exercised: 0 });
  });

  it("a scenario without f gets one traitor, as in random runs", () => {
    const told = prepared(teller, 3, [agree], says("yes"), byzantine, { vocabulary, faults: { candidates: [0] } });
    expect(explore(told).verdicts[0]!.verdict).toBe("violated");
  });

  it("traitors are limited by the options traitors and liesMax", () => {
    const told = prepared(teller, 3, [agree], [], byzantine, { f: 1, vocabulary, faults: { candidates: [0] } });
    expect(explored(told, { liesMax: 1 })).toEqual(["AGREE holds"]);
    expect(explored(told, { liesMax: 2 })).toEqual(["AGREE violated"]);
    expect(() => explore(told, { traitors: 2 })).toThrow("has 1 processes that may be traitors, not 2");
  });
});

const neverAt = (path: string): Goal => ({ id: "never", text: "never", reached: (look) => look.state(1, path) === 0 });

it("a goal that reads an unknown path is undecided, not unreachable", () => {
  const missed = (path: string) =>
    reach(prepared(teller, 2, [], says("yes"), {}, { goals: [neverAt(path)] }), { stages: ["never"] });
  expect(missed("").outcome).toBe("no");
  expect(missed("teller")).toMatchObject({ outcome: "unknown", clause: expect.stringContaining('"" (the top)') });
});

describe("a fault that was not tried", () => {
  const vocabulary = [{ body: "yes" }];
  const byzantine = { nodes: "byzantine" } as const;
  const traitor = { f: 1, vocabulary, faults: { candidates: [0], traitorsSpeak: "in turn" } } as const;
  const noCrash = { crashes: 0 };

  it.each([
    ["traitors only replayed messages", byzantine, { f: 1, faults: traitor.faults }],
    ["traitors were not tried", byzantine, { ...traitor, faults: { ...traitor.faults, traitors: 0 } }],
    ["forgers only replayed messages", { network: "arbitrary" }, { faults: noCrash }],
    ["never injected: failed write", { nodes: "crash-recovery" }, { faults: { ...noCrash, fullDisks: 1 } }],
  ] as const)("is named for goals, and leaves both exhaustive searches undecided: %s", (why, model, setup) => {
    const what = prepared(teller, 2, [agree], says("yes"), model, { ...setup, goals: [neverAt("")] });
    const bounds = { crashesMax: 0 };
    const text = expect.stringContaining(why);
    expect(reach(what, { ...bounds, stages: ["never"] })).toMatchObject({ outcome: "unknown", clause: text });
    const byRuns = runCampaign(what, { exhaustive: true });
    for (const { verdicts } of [byRuns, explore(what, bounds)])
      expect(verdicts).toMatchObject([{ verdict: "unknown", clause: expect.stringContaining(why) }]);
  });

  it("is only noted if the given bounds leave it out", () => {
    const faults = { ...traitor.faults, candidates: [0, 1], restarts: true };
    const what = prepared(teller, 2, [agree], says("yes"), byzantine, { ...traitor, faults, goals: [neverAt("")] });
    const notTried = expect.stringMatching(/^crashes, which the given bounds leave out/);
    expect(reach(what, { crashesMax: 0, stages: ["never"] })).toMatchObject({ outcome: "no", notTried });
    expect(explore(what, { crashesMax: 0 }).verdicts).toMatchObject([{ verdict: "holds", notTried }]);
    expect(runCampaign(what, { exhaustive: true }).verdicts).toMatchObject([
      { verdict: "unknown", clause: expect.stringContaining("crashes were not tried") },
    ]);
  });

  it("the bounds name the processes that may fail, and say if they stay down", () => {
    const boundsIn = (model: Partial<SystemModel>): readonly string[] =>
      explore(prepared(teller, 2, [agree], says("yes"), model, traitor)).bounds;
    expect(boundsIn(byzantine)).toContain("traitors: 1, only p1");
    expect(boundsIn({})).toEqual(
      expect.arrayContaining(["crashes: at most 1, only p1", "crashed processes stay down"]),
    );
    expect(boundsIn({ nodes: "crash-recovery" })).not.toContain("crashed processes stay down");
  });

  it("traitors that may send nothing count as untried", () => {
    const what = prepared(teller, 2, [agree], [{ node: 1, calls: says("yes")[0]!.calls }], byzantine, traitor);
    expect(explored(what)).toEqual(["AGREE holds"]);
    expect(explored(what, { liesMax: 0 })).toEqual(["AGREE unknown"]);
  });
});

describe("an arbitrary network", () => {
  const arbitrary = { network: "arbitrary" } as const;
  const vocabulary = [{ body: "yes" }, { body: "no" }];

  it("an arbitrary network can forge messages unless they are signed", () => {
    const plain = prepared(teller, 2, [genuine], says("yes"), arbitrary, { vocabulary });
    expect(explored(plain)).toEqual(["GENUINE violated"]);
    expect(enumerated(plain)).toEqual(["GENUINE violated"]);
    expect(explored(plain, { forgeriesMax: 0 })).toEqual(["GENUINE holds"]);
    const run = explore(plain).counterexamples.get("GENUINE")!;
    expect(run.trace.events.find(({ name }) => name === "forged")).toMatchObject({ kind: "fault", data: "no" });
    const words = ["yes", "no"].map((body) => ({ body: { signer: 0, body, proof: new Uint8Array([1]) } }));
    const signed = prepared(signer, 2, [genuine], says("yes"), arbitrary, { vocabulary: words });
    expect(explored(signed, { forgeriesMax: 2 })).toEqual(["GENUINE holds"]);
    expect(enumerated(signed)).not.toContain("GENUINE violated");
  });
});

interface Keeps extends Port {
  readonly requests: { readonly keep: () => void };
  readonly indications: { readonly heard: (value: string) => void };
}

/** Writes a mark and notifies process 0. After a recovery it reports whether the mark survived. */
const keeper = (
  early: boolean,
): Module<{
  provides: Keeps;
  uses: { links: Links<string> };
  state: Record<never, never>;
  disk: { marks: Log<string> };
}> => ({
  name: "keeper",
  source: "this test",
  disk: { marks: "log" },
  init: () => ({}),
  start(_s, io) {
    if (io.incarnation > 0) io.up.heard(io.disk.marks.end > 0 ? "kept" : "lost");
  },
  upon: {
    request: {
      keep(_s, io) {
        io.disk.marks.append("mark");
        if (early) io.early(() => io.links.send(0, "told"));
        else io.links.send(0, "told");
      },
    },
    links: { deliver: (_s, io, _from, value) => io.up.heard(value) },
  },
});

/** Once process 0 has been notified, the mark is never reported lost. */
const durable = heard("DURABLE", (values) => {
  const told = values.findIndex(([, value]) => value === "told");
  return told < 0 || values.slice(told).every(([, value]) => value !== "lost");
});

describe("a write that a crash loses", () => {
  it.each([
    { early: false, verdict: "DURABLE holds" },
    { early: true, verdict: "DURABLE violated" },
  ])(
    "explorer and simulator agree on a write lost in a crash (early output $early: $verdict)",
    ({ early, verdict }) => {
      const one = stack(keeper(early), { links: network() });
      const what = prepare(
        scenario({
          id: "test/keeper",
          title: "keeper",
          model: { ...asynchronous, nodes: "crash-recovery" },
          parameters: {},
          setup: () => ({
            processes: [0, 1].map((at) => ({ name: `p${at + 1}`, stack: one })),
            workload: () => [{ node: 1, calls: [{ request: "keep", args: [] }] }],
            properties: [durable],
            faults: { crashes: 1, candidates: [1] },
          }),
        }),
      );
      expect(explored(what)).toEqual([verdict]);
      expect(enumerated(what)).toEqual([verdict]);
    },
  );
});
