import { describe, expect, it } from "vitest";
import { findScenario } from "../../course/lab/index.ts";
import {
  type AnyBound,
  type Links,
  type Log,
  type Module,
  network,
  type Port,
  type SystemModel,
  stack,
} from "../../model/index.ts";
import { type AnyProperty, property } from "../checkers/index.ts";
import { type Prepared, prepare, type Script, type Setup, scenario } from "../simulator/index.ts";
import { drawDiagram } from "../trace/index.ts";
import { explore } from "./explore.ts";
import type { ExploreOptions } from "./explore-options.ts";

const asynchronous: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" };

const prepared = (
  stacks: readonly AnyBound[],
  properties: readonly AnyProperty[],
  scripts: readonly Script[] = [],
  model: SystemModel = asynchronous,
  setup: Partial<Setup> = {},
): Prepared =>
  prepare(
    scenario({
      id: "test/one",
      title: "one",
      model,
      parameters: {},
      setup: () => ({
        processes: stacks.map((one, at) => ({ name: `p${at + 1}`, stack: one })),
        workload: () => scripts,
        properties,
        f: 0,
        ...setup,
      }),
    }),
  );

const verdicts = (what: Prepared, options: ExploreOptions = {}): readonly string[] =>
  explore(what, options).verdicts.map(({ property: id, verdict }) => `${id} ${verdict}`);

/** A property: the sequence of values of the indication `name` always satisfies `allowed`. */
const sequence = (id: string, name: string, allowed: (values: readonly unknown[]) => boolean): AnyProperty =>
  property<{ readonly values: unknown[] }>({
    id,
    kind: "safety",
    text: `The values of ${name} are as they should be.`,
    init: () => ({ values: [] }),
    on(s, { kind, name: what, args, event }, report) {
      if (kind !== "indication" || what !== name) return;
      report.premise();
      s.values.push(args[0]);
      if (!allowed(s.values)) report.violated(`${name} gives ${s.values.join()}`, event);
    },
  });

interface Tells extends Port {
  readonly requests: { readonly go: () => void };
  readonly indications: { readonly got: (value: number) => void };
}

/** On `go`, sends 1, 2 and 3 to process 1. */
const counting = (): Module<{ provides: Tells; uses: { links: Links<number> }; state: Record<never, never> }> => ({
  name: "counting",
  source: "this test",
  init: () => ({}),
  upon: {
    request: {
      go(_s, io) {
        for (const value of [1, 2, 3]) io.links.send(1, value);
      },
    },
    links: { deliver: (_s, io, _from, value) => io.up.got(value) },
  },
});

const count = (): AnyBound => stack(counting(), { links: network() });
const go: readonly Script[] = [{ node: 0, calls: [{ request: "go", args: [] }] }];
const ascending = (values: readonly unknown[]): boolean => values.every((value, at) => value === at + 1);
const once = (values: readonly unknown[]): boolean => new Set(values).size === values.length;
const inOrder = prepared([count(), count()], [sequence("ORDER", "got", ascending)], go);
const noTwice = prepared([count(), count()], [sequence("ONCE", "got", once)], go);

describe("the network of a search", () => {
  it("an ordered network delivers in FIFO order, with gaps only if losses are allowed", () => {
    expect(verdicts(inOrder, { network: "ordered" })).toEqual(["ORDER holds"]);
    expect(verdicts(inOrder, { network: "ordered", lossesMax: 1 })).toEqual(["ORDER violated"]);
    expect(verdicts(inOrder, { network: "multiset" })).toEqual(["ORDER violated"]);
  });

  it("a multiset network delivers each message once, unless duplicates are allowed", () => {
    expect(verdicts(noTwice, { network: "multiset" })).toEqual(["ONCE holds"]);
    expect(verdicts(noTwice, { network: "multiset", duplicatesMax: 1 })).toEqual(["ONCE violated"]);
    expect(verdicts(noTwice, { network: "ordered", duplicatesMax: 1 })).toEqual(["ONCE violated"]);
  });

  it("a set network may deliver a message repeatedly", () => {
    expect(verdicts(noTwice, { network: "set" })).toEqual(["ONCE violated"]);
  });

  it("counts one state per delivery order if a property stores the order", () => {
    const { distinct, generated, depth, complete } = explore(
      prepared([count(), count()], [sequence("ONCE", "got", () => true)], go),
    );
    // 1 before the call and 1 after it, then 3 + 6 + 6 sequences.
    expect({ distinct, generated, depth, complete }).toEqual({ distinct: 17, generated: 17, depth: 4, complete: true });
  });
});

describe("a counterexample of a search", () => {
  const run = explore(inOrder).counterexamples.get("ORDER")!;

  it("a counterexample is a shortest run, with a full trace", () => {
    expect(run.steps).toBe(2);
    expect(run.events).toBe(2);
    expect(run.trace.events.filter(({ kind }) => kind === "send")).toHaveLength(3);
    expect(run.faulty.map((event) => run.trace.events[event]!.kind)).toEqual(["answer"]);
    const delivery = run.trace.events.find(({ kind }) => kind === "deliver")!;
    expect(run.trace.events[delivery.cause!]!.kind).toBe("send");
  });

  it("a counterexample can be drawn as a diagram", () => {
    const drawn = drawDiagram(run.trace, { marked: new Set(run.faulty), only: run.slice, ascii: true });
    expect(drawn).toContain("request go()");
    expect(drawn).toContain("indication got(");
  });
});

interface Keeps extends Port {
  readonly requests: { readonly keep: (value: number) => void };
  readonly indications: { readonly kept: (value: number) => void; readonly found: (value: number) => void };
}

/**
 * Stores a value and announces it, before the sync if `early` is set. After a recovery it reports the length of its
 * log.
 */
const keeper = (
  early: boolean,
): Module<{
  provides: Keeps;
  uses: { links: Links<number> };
  state: Record<never, never>;
  disk: { kept: Log<number> };
}> => ({
  name: "keeper",
  source: "this test",
  disk: { kept: "log" },
  init: () => ({}),
  start(_s, io) {
    if (io.incarnation > 0) io.up.found(io.disk.kept.end);
  },
  upon: {
    request: {
      keep(_s, io, value) {
        io.disk.kept.append(value);
        if (early) io.early(() => io.links.send(0, value));
        else io.links.send(0, value);
      },
    },
    links: { deliver: (_s, io, _from, value) => io.up.kept(value) },
  },
});

/** A value that another process has received is on disk after every recovery. */
const durable = property<{ told: boolean }>({
  id: "DURABLE",
  kind: "safety",
  text: "An announced value is durable.",
  init: () => ({ told: false }),
  on(s, { kind, name, args, event }, report) {
    if (kind !== "indication") return;
    if (name === "kept") s.told = true;
    else if (s.told) {
      report.premise();
      if (args[0] === 0) report.violated("an announced value was lost", event);
    }
  },
});

describe("crashes in a search", () => {
  const recovering: SystemModel = { ...asynchronous, nodes: "crash-recovery" };
  const keep = (early: boolean): Prepared => {
    const one = stack(keeper(early), { links: network() });
    const script: Script = { node: 1, calls: [{ request: "keep", args: [7] }] };
    return prepared([one, one], [durable], [script], recovering, { faults: { crashes: 1, candidates: [1] } });
  };

  it("crashes are tried before and after every sync, which exposes an output sent before its write is durable", () => {
    expect(verdicts(keep(false))).toEqual(["DURABLE holds"]);
    expect(verdicts(keep(true))).toEqual(["DURABLE violated"]);
  });

  it("crashes lose no write if writes are durable at the end of their step", () => {
    expect(verdicts(keep(true), { sync: "at once" })).toEqual(["DURABLE holds"]);
  });

  it("crashes are not injected with crashesMax 0, and the verdict holds within that bound", () => {
    const { setup, ...rest } = keep(true);
    const properties = [durable, sequence("ONCE", "kept", once)];
    const notTried = "crashes, which the given bounds leave out";
    expect(explore({ ...rest, setup: { ...setup, properties } }, { crashesMax: 0 }).verdicts).toMatchObject([
      // Only a recovery gives this property a case to check.
      { verdict: "unknown", exercised: 0, notTried },
      { verdict: "holds", notTried },
    ]);
  });
});

interface Ticks extends Port {
  readonly requests: Record<never, never>;
  readonly indications: { readonly tick: (which: number) => void };
}

const clockwork = (
  first: number | { readonly from: number; readonly to: number },
): Module<{
  provides: Ticks;
  uses: Record<never, never>;
  state: Record<never, never>;
  timers: { due: [which: number] };
}> => ({
  name: "clockwork",
  source: "this test",
  init: () => ({}),
  start(_s, io) {
    io.timers.due.set(first, 2);
    io.timers.due.set(10, 1);
  },
  upon: { request: {}, timer: { due: (_s, io, which) => io.up.tick(which) } },
});

describe("timers in a search", () => {
  const ticking = (first: Parameters<typeof clockwork>[0], timing: SystemModel["timing"]): Prepared =>
    prepared([stack(clockwork(first), {})], [sequence("TICKS", "tick", (values) => values[0] !== 2)], [], {
      ...asynchronous,
      timing,
    });

  it("timers fire in any order in an asynchronous model", () => {
    expect(verdicts(ticking(20, "asynchronous"))).toEqual(["TICKS violated"]);
  });

  it("of two timers, the one set first may fire first if its delay can be shorter or equal", () => {
    expect(verdicts(ticking(5, "unknown-bound"))).toEqual(["TICKS violated"]);
    expect(verdicts(ticking(10, "unknown-bound"))).toEqual(["TICKS violated"]);
    expect(verdicts(ticking({ from: 5, to: 30 }, "unknown-bound"))).toEqual(["TICKS violated"]);
  });

  it("timers fire at most timeoutsMax times", () => {
    const { distinct } = explore(ticking(20, "asynchronous"), { timeoutsMax: 1, goesOn: true });
    expect(distinct).toBe(3);
    expect(explore(ticking(20, "asynchronous"), { timeoutsMax: 0, goesOn: true }).distinct).toBe(1);
  });
});

describe("a search gives no verdict for", () => {
  const clock = (): Module<{ provides: Ticks; uses: Record<never, never>; state: Record<never, never> }> => ({
    name: "reads its clock",
    source: "this test",
    init: () => ({}),
    start: (_s, io) => io.up.tick(io.clock("wall")),
    upon: { request: {} },
  });
  const late = property<{ at: number }>({
    id: "LATE",
    kind: "safety",
    text: "Nothing is late.",
    init: () => ({ at: 0 }),
    on(s, { at }, report) {
      report.premise();
      s.at = at;
    },
  });
  const allArrive = property<{ got: number }>({
    id: "OWED",
    kind: "liveness",
    text: "All come.",
    init: () => ({ got: 0 }),
    pending: ({ got }) => (got < 3 ? "not all came" : null),
  });
  const clauses = (what: Prepared): readonly (string | undefined)[] =>
    explore(what, { network: "multiset" }).verdicts.map(({ verdict, clause }) => `${verdict}: ${clause}`);

  it("gives no verdict for a protocol that reads its clock", () => {
    expect(clauses(prepared([stack(clock(), {})], [sequence("ANY", "tick", () => true)]))).toEqual([
      "unknown: process 0 reads its clock, but exhaustive search has no clock",
    ]);
  });

  it("gives no verdict for a protocol that draws a random id, and doesn't try its values", () => {
    let runs = 0;
    const drawing: ReturnType<typeof clock> = {
      ...clock(),
      start(_s, io) {
        runs++;
        io.up.tick(io.random("id", 1e9));
      },
    };
    expect(clauses(prepared([stack(drawing, {})], [sequence("ANY", "tick", () => true)]))).toEqual([
      "unknown: one step has more than 100000 outcomes by its draws",
    ]);
    expect(runs).toBeLessThan(10);
  });

  it("gives no verdict for a property that reads the time or, by default, for a liveness property", () => {
    expect(clauses(prepared([count(), count()], [late, allArrive], go))).toEqual([
      "unknown: the property reads the time, but exhaustive search has no clock",
      "unknown: liveness is not decided by this search",
    ]);
  });

  it("reports unknown if the model allows Byzantine processes or forged messages, but the search cannot try them", () => {
    const all = (model: Partial<SystemModel>): Prepared =>
      prepared([count(), count()], [sequence("ONCE", "got", () => true)], go, { ...asynchronous, ...model });
    expect(clauses(all({ nodes: "byzantine" }))).toEqual(["unknown: traitors were not tried"]);
    expect(clauses(all({ network: "arbitrary" }))).toEqual([
      "unknown: forgers only replayed messages, because the scenario has no vocabulary",
    ]);
  });

  it.each<[Partial<SystemModel>, ExploreOptions, string]>([
    [{ nodes: "byzantine" }, { traitors: 0 }, "traitors"],
    [{ nodes: "byzantine" }, { liesMax: 0 }, "traitors"],
    [{ network: "arbitrary" }, { forgeriesMax: 0, network: "multiset" }, "forged messages"],
    [{ network: "fair-loss" }, { network: "ordered", lossesMax: 0, crashesMax: 0 }, "crashes and losses"],
  ])("holds in the model %j within the bounds %j, unless a limit ends the search", (model, options, faults) => {
    const all = prepared(
      [count(), count(), count()],
      [sequence("ONCE", "got", once)],
      go,
      { ...asynchronous, ...model },
      { f: 1 },
    );
    expect(explore(all, options).verdicts).toMatchObject([
      { verdict: "holds", notTried: `${faults}, which the given bounds leave out` },
    ]);
    expect(verdicts(all, { ...options, depthMax: 2 })).toEqual(["ONCE unknown"]);
  });

  it("stays undecided if the bounds leave out one fault, and the search cannot try another", () => {
    const model = { ...asynchronous, network: "arbitrary" } as const;
    const all = prepared([count(), count()], [sequence("ONCE", "got", () => true)], go, model, { f: 1 });
    expect(explore(all, { crashesMax: 0, network: "multiset" }).verdicts).toMatchObject([
      { verdict: "unknown", clause: expect.stringContaining("no vocabulary") },
    ]);
  });

  it("gives no verdict for a synchronous model, faults at fixed times, or a negative bound", () => {
    const synchronous = prepared([count(), count()], [], go, { ...asynchronous, timing: "synchronous" });
    expect(() => explore(synchronous)).toThrow("assumes bounded delays");
    const planned = prepared([count(), count()], [], go, asynchronous, { plan: [{ kind: "crash", at: 5, node: 0 }] });
    expect(() => explore(planned)).toThrow("faults at fixed times");
    expect(() => explore(inOrder, { crashesMax: -1 })).toThrow("crashesMax is a whole number");
  });
});

describe("scenarios of the lab, exhaustively", () => {
  const quorums = (W: number): Prepared =>
    prepare(findScenario("registers/quorums")!, { n: 2, R: 1, W, writes: 1, reads: 1, pauseMsMax: 0 });

  it("finds a stale read of 6 events with R + W = N, and none with R + W > N", () => {
    const strong = explore(quorums(2), { crashesMax: 0 });
    expect(strong.complete).toBe(true);
    expect(strong.verdicts.map(({ verdict }) => verdict)).toEqual(["unknown", "holds"]);
    const weak = explore(quorums(1), { crashesMax: 0 }).counterexamples.get("ONRR2");
    expect(weak?.events).toBe(6);
  });

  it("refuses a stack that cannot be built, as a simulated run does", () => {
    const deaf = { ...counting(), upon: { ...counting().upon, links: {} } } as ReturnType<typeof counting>;
    expect(() => explore(prepared([stack(deaf, { links: network() })], []))).toThrow("has no handler for deliver");
  });

  it("reports an exception in a handler as a violation of `protocol`", () => {
    const throwing: Module<{ provides: Tells; uses: Record<never, never>; state: Record<never, never> }> = {
      name: "throws",
      source: "this test",
      init: () => ({}),
      upon: {
        request: {
          go: () => {
            throw new Error("boom");
          },
        },
      },
    };
    const { verdicts: found, counterexamples } = explore(prepared([stack(throwing, {})], [], go));
    expect(found.map(({ property: id, verdict }) => `${id} ${verdict}`)).toEqual(["protocol violated"]);
    expect(counterexamples.get("protocol")!.clause).toBe("process p1 throws: boom");
  });

  it.each<
    [
      string,
      (
        s: object,
        io: {
          links: Links<unknown>["requests"];
          up: { done(value: unknown): void };
          disk: { by: { set(value: unknown): void } };
        },
      ) => void,
      string,
    ]
  >([
    ["a receiver that doesn't exist", (_s, io) => io.links.send(1, "hello"), "it sends to process 1"],
    ["a string as the receiver", (_s, io) => io.links.send("0" as never, "hello"), "which is a string"],
    ["a function in an indication", (_s, io) => io.up.done(() => {}), "done[0]: a function is not plain data"],
    ["NaN in a message", (_s, io) => io.links.send(0, Number.NaN), "message: NaN is not plain data"],
    ["a number as a key on disk", (_s, io) => io.disk.by.set({ 0: 1 }), 'io.disk.by["0"]: an integer-like key'],
    ["Infinity in the state", (s) => void Object.assign(s, { least: Infinity }), "s.least: Infinity is not plain data"],
  ])("reports %s as a violation too", (_what, handler, text) => {
    const upon = { request: { go: handler }, links: { deliver() {} } };
    const module = { name: "wrong", source: "this test", disk: { by: {} }, init: () => ({}), upon };
    const { counterexamples } = explore(prepared([stack(module as never, { links: network() } as never)], [], go));
    expect(counterexamples.get("protocol")!.clause).toContain(text);
  });
});
