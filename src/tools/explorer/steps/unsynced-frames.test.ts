import { describe, expect, it } from "vitest";
import { type Links, type Log, type Module, network, stack } from "../../../model/index.ts";
import { property } from "../../checkers/index.ts";
import { prepare, type Setup, scenario } from "../../simulator/index.ts";
import { explore } from "../explore.ts";
import type { ExploreOptions } from "../explore-options.ts";

interface Shape {
  provides: {
    requests: { readonly go: (step: number) => void };
    indications: { readonly said: (word: string) => void };
  };
  uses: { links: Links<string> };
  state: { count: number };
  disk: { x: number; y: number; log: Log<number> };
  later: { stored: [] };
}

type Io = Parameters<NonNullable<Module<Shape>["start"]>>[1];
type Handler = (io: Io, s: Shape["state"]) => void;

interface Protocol {
  /** What process 0 does on each of its calls. */
  readonly calls: readonly Handler[];
  /** What a process does on a message. By default, it indicates the message. */
  readonly deliver?: (io: Io, word: string, s: Shape["state"]) => void;
  /** The initial value of the record `y`. */
  readonly y?: unknown;
  readonly start?: Handler;
  readonly settled?: Handler;
  readonly faults?: Setup["faults"];
  readonly bounds?: Setup["bounds"];
}

const moduleOf = ({
  calls,
  deliver = (io, word) => io.up.said(word),
  start,
  settled,
  y = 0,
}: Protocol): Module<Shape> => ({
  name: "writer",
  source: "this test",
  disk: { x: 0, y: y as number, log: "log" },
  init: () => ({ count: 0 }),
  start: (s, io) => start?.(io, s),
  ...(settled && { settled: (s, io) => settled(io, s) }),
  upon: {
    request: { go: (s, io, step) => calls[step]!(io, s) },
    links: { deliver: (s, io, _from, word) => deliver(io, word, s) },
    durable: { stored: (s, io) => io.up.said(`stored@${s.count}`) },
  },
});

/** Searches for a run whose history matches `wanted`. It lists calls and crashes, and each indication once. */
const search = (protocol: Protocol, wanted: RegExp, options: ExploreOptions = {}) => {
  const watching = property<{ history: string[] }>({
    id: "H",
    kind: "safety",
    text: "The history does not occur.",
    init: () => ({ history: [] }),
    on({ history }, { kind, args, event }, report) {
      const word = kind === "request" ? `go${args[0]}` : kind === "indication" ? String(args[0]) : kind;
      if (kind === "boot" || kind === "recover" || history.includes(word)) return;
      history.push(word);
      report.premise();
      if (wanted.test(history.join(" "))) report.violated("it occurs", event);
    },
  });
  const setup = (): Setup => ({
    processes: ["a", "b"].map((name) => ({ name, stack: stack(moduleOf(protocol), { links: network() }) })),
    workload: () => [{ node: 0, calls: protocol.calls.map((_, step) => ({ request: "go", args: [step] })) }],
    f: 1,
    faults: { crashes: 1, ...protocol.faults },
    ...(protocol.bounds && { bounds: protocol.bounds }),
    properties: [watching],
  });
  const model = { network: "fair-loss", nodes: "crash-recovery", timing: "asynchronous" } as const;
  const prepared = prepare(scenario({ id: "test/writes", title: "Writes", model, parameters: {}, setup }));
  return explore(prepared, { statesMax: 20_000, ...options });
};

const occurs = (...given: Parameters<typeof search>): boolean => search(...given).counterexamples.has("H");

const write: Handler = (io) => io.disk.x.set(1);
const ask: Handler = (io) => io.links.send(1, "ask");
const nothing: Handler = () => {};
const never = /^never$/;
const writesAndSays =
  (word: string): Handler =>
  (io) => {
    io.disk.x.set(1);
    io.up.said(word);
  };

describe("a write that changes nothing", () => {
  const voting: Protocol = {
    calls: [(io) => io.links.send(0, "ask")],
    deliver(io, word, s) {
      if (word === "vote") return s.count === 0 ? io.up.said(String(++s.count)) : undefined;
      io.disk.x.set(1);
      io.disk.log.cutFrom(0);
      io.links.send(0, "vote");
    },
  };

  it("does not keep a search from ending, if each duplicate causes it", () => {
    const { complete, verdicts } = search(voting, never);
    expect([complete, verdicts[0]!.verdict, verdicts[0]!.notTried]).toEqual([true, "holds", undefined]);
  });

  it("still delays the indications of later steps", () => {
    const calls = [writesAndSays("first"), write, (io: Io) => io.up.said("late"), nothing];
    expect(occurs({ calls }, /first go1 go2 go3 late/)).toBe(true);
  });

  it("still delays its own indication while another write follows", () => {
    const calls = [writesAndSays("first"), writesAndSays("second"), write, nothing];
    expect(occurs({ calls }, /first go1 go2 go3 second/)).toBe(true);
  });

  it("still delays its durability notice while another write follows", () => {
    const notifies: Handler = (io) => {
      io.disk.x.set(1);
      io.whenDurable.stored();
    };
    expect(occurs({ calls: [writesAndSays("first"), notifies, write, nothing] }, /first go1 go2 go3 stored/)).toBe(
      true,
    );
  });

  it("still lets a crash lose its message on a network that loses none", () => {
    const sends: Handler = (io) => {
      io.disk.x.set(1);
      io.links.send(1, "before");
    };
    const start: Handler = (io) => (io.incarnation > 0 ? io.links.send(1, "after") : undefined);
    const protocol = { calls: [writesAndSays("first"), sends, write], start, faults: { candidates: [0] } };
    expect(occurs(protocol, /first go1 go2 crash after/, { network: "ordered", lossesMax: 0 })).toBe(true);
  });

  it("does change something if a crash can tear it, and a part of it differs", () => {
    const flickers: Handler = (io) => {
      io.disk.x.set(2);
      io.disk.x.set(1);
    };
    const start: Handler = (io) => (io.disk.x.value === 2 ? io.up.said("torn") : undefined);
    const protocol = { calls: [write, flickers, write], start };
    expect(occurs({ ...protocol, faults: { writes: "separate" } }, /go2 crash torn/)).toBe(true);
    expect(occurs(protocol, /torn/)).toBe(false);
  });
});

describe("a process that only sends messages", () => {
  const atOnce = { sync: "at once" } as const;
  const storing: Protocol = {
    calls: [ask],
    deliver(io, word) {
      if (io.self === 0) return io.up.said(word);
      io.disk.x.set(1);
      io.links.send(0, "stored");
    },
  };

  it("has no more states than if its writes were durable at once", () => {
    const { distinct } = search(storing, never);
    expect(distinct).toBe(search(storing, never, atOnce).distinct);
    expect(distinct).toBeLessThan(search(storing, never, { sync: "later" }).distinct);
  });

  const reportsLoss: Handler = (io) => {
    if (io.self === 1 && io.incarnation > 0 && io.disk.log.end === 0) io.links.send(0, "lost");
  };

  it("still loses a write that it has announced with io.early, even in a later step", () => {
    const deliver: Protocol["deliver"] = (io, word, s) => {
      if (io.self === 0) io.up.said(word);
      else if (s.count === 1) io.early(() => io.links.send(0, "stored"));
      else if (io.incarnation === 0) io.disk.log.append(++s.count);
    };
    const protocol = { calls: [ask], deliver, start: reportsLoss };
    expect([occurs(protocol, /stored.*lost/), occurs(protocol, /stored.*lost/, atOnce)]).toEqual([true, false]);
  });

  it("still loses a write of its boot", () => {
    const start: Handler = (io, s) => (io.incarnation === 0 ? io.disk.log.append(1) : reportsLoss(io, s));
    expect([occurs({ calls: [], start }, /lost/), occurs({ calls: [], start }, /lost/, atOnce)]).toEqual([true, false]);
  });

  it.each(["later", "at once"] as const)("may lose only the write of `settled`, if it settles %s", (settles) => {
    const protocol: Protocol = {
      calls: [ask],
      deliver: (io, word) => (word === "ask" ? io.disk.x.set(1) : io.up.said(word)),
      settled: (io) => (io.disk.y.value === io.disk.x.value ? undefined : io.disk.y.set(1)),
      start: (io) => (io.disk.y.value === io.disk.x.value ? undefined : io.links.send(0, "torn")),
      bounds: { settles },
    };
    expect(occurs(protocol, /torn/)).toBe(true);
  });

  it("is searched in full if it turns out to indicate", () => {
    const protocol: Protocol = {
      calls: [ask],
      deliver: (io, _word, s) => (io.incarnation === 0 ? writesAndSays("stored")(io, s) : undefined),
      start: (io) => (io.disk.x.value === 1 ? io.up.said("found") : undefined),
    };
    expect([occurs(protocol, /go0 crash found/), occurs(protocol, /go0 crash found/, atOnce)]).toEqual([true, false]);
  });
});

it("indications that duplicates cause wait for a disk at most twice, and the verdict says so", () => {
  const protocol: Protocol = { calls: [ask], deliver: (io, _word, s) => writesAndSays("again")(io, s) };
  expect(search(protocol, never).verdicts).toMatchObject([
    { verdict: "holds", notTried: expect.stringContaining("while 2 equal ones wait") },
  ]);
});

it("one delivery may cause any number of equal indications", () => {
  const deliver: Protocol["deliver"] = (io) => {
    io.disk.x.set(1);
    for (let item = 0; item < 3; item++) io.up.said("rejected");
  };
  expect(occurs({ calls: [ask], start: (io) => io.disk.x.set(1), deliver }, /rejected/)).toBe(true);
});

it("a change in place to what a disk holds is a violation, as in a run", () => {
  const calls: readonly Handler[] = [
    (io) => io.disk.x.set([0] as never),
    (io) => void (io.disk.x.value as unknown as number[]).push(1),
  ];
  expect(search({ calls }, never, { crashesMax: 0 }).verdicts).toContainEqual(
    expect.objectContaining({ verdict: "violated", clause: expect.stringContaining("throws") }),
  );
});

it("a record's initial value can't be changed in place either", () => {
  const initial: number[] = [];
  const calls: readonly Handler[] = [(io) => void (io.disk.y.value as unknown as number[]).push(1)];
  expect(search({ calls, y: initial }, never).verdicts).toContainEqual(
    expect.objectContaining({ verdict: "violated", clause: expect.stringContaining("throws") }),
  );
  expect([initial, Object.isFrozen(initial)]).toEqual([[], false]);
});

it("the bounds say that a step is never cut short by a crash", () => {
  expect(search({ calls: [ask] }, never).bounds).toContain("no crash within a step");
  expect(search({ calls: [ask] }, never, { crashesMax: 0 }).bounds).not.toContain("no crash within a step");
});
