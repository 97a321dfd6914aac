import { describe, expect, it } from "vitest";
import { perfectLink } from "../../../course/textbook/links/perfect-link.ts";
import { stubbornLink } from "../../../course/textbook/links/stubborn-link.ts";
import { clone, network, stack } from "../../../model/index.ts";
import { at, invariant } from "../../checkers/index.ts";
import { ownViewing, ownProperty as property } from "../../checkers/properties/own-property.ts";
import { explore } from "../../explorer/index.ts";
import { prepare, runCampaign, scenario } from "../../simulator/index.ts";
import { searchAndReport } from "../campaign-report.ts";
import { decideCell } from "../cell.ts";
import type { RunReport } from "../reports.ts";
import { mergeRuns } from "../shards/merge-runs.ts";
import { reportJson, reportText } from "../text/report-text.ts";
import { painter, plainTerminal } from "../text/terminal-text.ts";
import { strictly, warningsOf } from "../warnings.ts";
import { audited } from "./audit.ts";

// biome-ignore lint/suspicious/noExplicitAny: these slips are what a type check would refuse.
type Any = any;

/** Whoever gets one vote is the leader, so two leaders are elected in the first runs. */
const deliver = (s: Any, io: Any, from: number, message: Any): unknown => {
  if (message.kind === "vote") {
    s.isLeader = true;
    s.role = "leader";
    return io.up.elected({ term: 1 });
  }
  s.votedFor ??= from;
  return s.votedFor === from ? io.links.send(from, { kind: "vote" }) : undefined;
};

const election = (more: Any = {}, handler: Any = deliver): Any => ({
  name: "election",
  source: "own",
  init: () => ({ votedFor: null, isLeader: false, role: "follower", votes: new Set() }),
  upon: {
    request: {
      start(_s: Any, io: Any) {
        for (const node of io.nodes) io.links.send(node, { kind: "ask" });
      },
    },
    links: { deliver: handler },
    ...more,
  },
});

const atMostOne = (isLeader: (s: Any) => unknown) =>
  invariant("I", "At most one leader.", (all) => all.filter(isLeader).length <= 1);

const onElection = (check: (seen: Any, event: Any, report: Any) => unknown, more: Any = {}) =>
  property<Any>({
    id: "P",
    kind: "safety",
    text: "At most one is elected.",
    init: () => ({}),
    on(seen, event, report) {
      if (event.kind !== "indication") return undefined;
      report.premise();
      return check(seen, event, report);
    },
    ...more,
  });

const prepared = ({ module = election(), call = {}, process = {}, ...setup }: Any = {}, nodes = "crash-stop") =>
  prepare(
    scenario({
      id: "mine/election",
      title: "mine/election",
      parameters: {},
      model: { network: "reliable", nodes, timing: "asynchronous" } as Any,
      setup: () => ({
        processes: ["a", "b"].map((name) => ({ name, stack: stack(module, { links: network() }), ...process })),
        workload: () => [0, 1].map((node) => ({ node, calls: [{ request: "start", args: [], ...call }] })),
        properties: [atMostOne((s) => s.isLeader)],
        ...setup,
      }),
    }),
  );

const drawing = { width: 80, colour: false, ascii: false };

const reportOf = (setup: Any, nodes?: string, seed = 1) => {
  const ready = prepared(setup, nodes);
  const task = { drawing, code: "test", exhaustive: false };
  const { report } = searchAndReport(ready, { runs: 10, seed, shrinkRunsMax: 20 }, task);
  return {
    ...audited(report, ready, { runs: 10, withinTime: (work) => work() }),
    scenario: "mine/election",
    title: "mine/election",
    seconds: 0,
  };
};

const textOf = (report: RunReport, isVerbose = false) => reportText(report, plainTerminal, [], isVerbose);

/** The verdict, and the first ten lines as one. */
const outcomeOf = (setup: Any, nodes?: string) => {
  const report = reportOf(setup, nodes);
  return [report.verdicts[0]!.verdict, textOf(report).split("\n").slice(0, 10).join(" ").replace(/\s+/g, " ")];
};

const ignoring = election({}, (s: Any, _io: Any, _from: number, message: Any) => {
  if (message.type === "vote") s.isLeader = true;
});

it("without a slip, the election is refuted, and the counterexample has all that the invariant read", () => {
  const report = reportOf({ properties: [atMostOne((s) => s.votes.size === 0 && s.isLeader)] });
  expect(report.verdicts[0]!.verdict).toBe("violated");
  expect(textOf(report)).toMatch(/The invariant read:\n {2}a +votes = \S+; isLeader = true\n {2}b +votes = /);
  expect(textOf(report)).not.toContain("Handled:");
});

it("a counterexample shows more than a label of a list that the invariant read", () => {
  const module = {
    ...election(),
    init: () => ({ isLeader: false, terms: Array.from({ length: 40 }, (_, at) => 100 + at) }),
  };
  const report = reportOf({ module, properties: [atMostOne((s) => s.terms.length > 0 && s.isLeader)] });
  expect(textOf(report)).toMatch(/The invariant read:.*138,\s+139\]/s);
});

it("a counterexample shows the process that never changed, if the invariant fails because of it", () => {
  const module = { ...election(), init: ({ self }: Any) => ({ successor: 1 - self }), upon: { links: { deliver } } };
  const linked = invariant<Any>("I", "", (all, up) => all.every((s) => up.includes(s.successor)));
  const plan = [{ kind: "crash", at: 5, node: 0 }];
  const report = reportOf({ module, workload: () => [], plan, f: 1, properties: [linked] });
  expect(textOf(report)).toMatch(/The invariant read:\n {2}\w +successor = /);
});

describe("the first ten lines reveal", () => {
  it.each<[string, Any, string, string]>([
    ["a state that never changes", { module: ignoring }, "unknown", "no state of its module ever changed"],
    [
      "a misspelt field",
      { properties: [atMostOne((s) => s.isleader)] },
      "unknown",
      "it reads state.isleader, which doesn't exist: write isLeader",
    ],
    ["a field that doesn't exist", { properties: [atMostOne((s) => s.boss)] }, "holds", "I reads state.boss, which no"],
    [
      "the length of a set",
      { properties: [atMostOne((s) => s.votes.length === 0)] },
      "holds",
      "I reads state.votes.length",
    ],
    [
      "a field that never changes",
      { properties: [atMostOne((s) => s.votes.size > 0)] },
      "holds",
      "! Warning: Never changed: votes (read by I).",
    ],
    [
      "a string that never occurs",
      { properties: [invariant<Any>("I", "", (all) => all.filter((s) => s.role === "Leader").length <= 1)] },
      "holds",
      'I compares with "Leader", which no sampled run had.',
    ],
    [
      "a property that returns false",
      { properties: [onElection((_, { node }) => node === 0)] },
      "holds",
      "The function on of P returned false, but only report.violated is a violation.",
    ],
    [
      "a field that events don't have",
      { properties: [onElection((_, { from, args }) => void (from + args[1] + args[0].view))] },
      "holds",
      "P reads event.from, event.args[1], event.args[0].view, which",
    ],
    [
      "a field of an event in the wrong case",
      { properties: [onElection((_, event) => void event.Node)] },
      "unknown",
      "it reads event.Node, which doesn't exist: write node",
    ],
    [
      "a property that returns a text",
      { properties: [onElection(() => "two leaders")] },
      "holds",
      "The function on of P returned a text",
    ],
    [
      "a broadcast that is never made",
      {
        module: election({ timer: { retry: (_s: Any, io: Any) => io.links.broadcast({ kind: "beat" }) } }),
        properties: [atMostOne(() => false)],
      },
      "holds",
      "Never received: beat.",
    ],
    [
      "a filter without a return",
      { properties: [atMostOne((s) => void s.isLeader)] },
      "holds",
      "I may be unable to fail: none of 1,000 runs that were altered at random violates it.",
    ],
    [
      "a property that forgets to keep what it saw",
      {
        properties: [
          onElection((seen, { node }, report) => void ((seen.first ?? node) !== node && report.violated("two")), {
            init: () => ({ first: null }),
          }),
        ],
      },
      "holds",
      "P may be unable to fail",
    ],
    [
      "a comparison the wrong way round",
      { properties: [invariant<Any>("I", "", (all) => new Set(all.map((s) => s.role)).size >= 1)] },
      "holds",
      "I may be unable to fail",
    ],
    [
      "a misspelt field of a view",
      {
        properties: [
          ownViewing({
            id: "V",
            text: "",
            init: () => null,
            view: {
              of: (look, node) => [(look.state(node, "") as Any)?.isleader ?? false],
              changed: (_, __, report) => report.premise(),
            },
          }),
        ],
      },
      "unknown",
      "write isLeader",
    ],
    [
      "that a property with a cycle in its state could not be watched",
      { properties: [onElection(() => undefined, { init: () => ((root: Any) => Object.assign(root, { root }))({}) })] },
      "holds",
      "What P reads could not be watched",
    ],
    [
      "a comparison of two sets by identity",
      { properties: [invariant<Any>("I", "", ([one, other]) => one?.votes !== (other?.votes ?? null))] },
      "holds",
      "I may be unable to fail",
    ],
    [
      "the length of a property's own set",
      {
        properties: [
          onElection((seen, { node }) => void seen.all.add(node).length, { init: () => ({ all: new Set() }) }),
        ],
      },
      "holds",
      "P reads own.all.length",
    ],
    [
      "a workload with one client",
      { workload: () => [{ node: 1, calls: [{ request: "start", args: [] }] }] },
      "holds",
      "Not tried: requests at a.",
    ],
    [
      "a liveness property that never waits",
      { properties: [onElection(() => undefined, { kind: "liveness", pending: () => undefined })] },
      "holds",
      "! Warning: P was never pending",
    ],
    [
      "a handler that returns its new state",
      { module: election({}, (s: Any) => ({ ...s, isLeader: true })) },
      "unknown",
      "Nobody reads the object that a handler of election returns",
    ],
    [
      "a timer that is never set",
      { module: election({ timer: { retry() {} } }), properties: [atMostOne(() => false)] },
      "holds",
      "! Warning: Never ran: timer.retry of election.",
    ],
    [
      "a message that is never sent",
      {
        module: election({}, (s: Any, io: Any, from: number, message: Any) => {
          s.votedFor = from;
          if (message.kind === "Ask") io.links.send(from, { kind: "vote" });
        }),
      },
      "holds",
      "! Warning: Never received: vote.",
    ],
    [
      "a goal that is never reached",
      {
        properties: [atMostOne(() => false)],
        goals: ["leader", "king"].map((id) => ({
          id,
          text: id,
          reached: (look: Any) => look.state(0, "")?.role === id,
        })),
      },
      "holds",
      "! Warning: Never reached: king.",
    ],
    [
      "an invariant that `at` has moved to no module",
      { properties: [at("lnks", atMostOne(() => false) as Any)] },
      "unknown",
      'no process has a module at the path "lnks"',
    ],
  ])("%s", (_, setup, verdict, sentence) => {
    expect(outcomeOf(setup)).toEqual([verdict, expect.stringContaining(sentence)]);
  });

  it("a misspelt vocabulary", () => {
    const setup = { vocabulary: [{ body: { kind: "Vote" } }], properties: [atMostOne(() => false)] };
    expect(outcomeOf(setup)[1]).toContain('The vocabulary has "Vote", but correct processes send "vote".');
  });
});

describe("it refuses", () => {
  it.each<[string, Any, string]>([
    ["a setup", { fault: {} }, 'its setup has no field "fault"; write "faults"'],
    ["a process", { process: { startAtMs: 5 } }, 'a process has no field "startAtMs"; write "startsAtMs"'],
    ["a module", { module: { ...election(), whenEver() {} } }, 'election has no field "whenEver"; write "whenever"'],
    ["a call", { call: { after: 5 } }, 'a call of its workload has no field "after"; write "afterMs"'],
    ["a signed part", { vocabulary: [{ body: { signr: 0, body: 1 } }] }, 'has no field "signr"; write "signer"'],
  ])("a field of %s whose name is nearly right", (_, setup, error) => {
    expect(() => reportOf(setup)).toThrow(error);
  });

  it("a list of calls with holes, in both searches", () => {
    const setup = { workload: () => [{ node: 0, calls: Array(2).map(() => ({ request: "start", args: [] })) }] };
    expect(() => reportOf(setup)).toThrow("write Array.from");
    expect(() => explore(prepared(setup))).toThrow("write Array.from");
  });

  it("a property that inspects only the process that took a step, right after a crash", () => {
    const inspect = (_: Any, look: Any, report: Any) => look.state(look.node, "") && report.premise();
    const plan = [{ kind: "crash", at: 5, node: 0 }];
    const setup = { plan, f: 1, properties: [onElection(() => undefined, { inspect })] };
    expect(() => reportOf(setup)).toThrow("right after a crash, where `look.node` and the state");
  });

  it.each(["on", "inspect", "end"])("a promise from a property's %s, in both searches", (name) => {
    const setup = { properties: [{ ...onElection(() => undefined), [name]: () => Promise.resolve() }] };
    const refusal = `property P throws: its function ${name} returns a promise`;
    expect(() => reportOf(setup)).toThrow(refusal);
    expect(() => explore(prepared(setup))).toThrow(refusal);
  });
});

it("`bad && report.violated(…)` keeps its verdicts", () => {
  const electing = (bad: number) => ({
    properties: [onElection((_, { node }, report) => node === bad && report.violated("elected"))],
  });
  expect([7, 1].map((bad) => outcomeOf(electing(bad))[0])).toEqual(["holds", "violated"]);
});

it("a right property gets no line beside what was handled", () => {
  const report = reportOf({
    properties: [invariant<Any>("I", "", (all) => all.every((s) => s.role !== "leader" || s.isLeader))],
  });
  expect(reportJson(report)).toMatchObject({
    occurrences: {
      doubts: [],
      never: { changed: [], received: [], ran: [], reached: [] },
      handled: { "request.start": 20 },
    },
  });
});

describe("what happened", () => {
  const setup = {
    module: election({ timer: { retry: (_s: Any, io: Any) => io.links.send(0, { kind: "again" }) ?? io.up.lost() } }),
    properties: [atMostOne((s) => s.votes.size > 0)],
    goals: [{ id: "king", text: "king", reached: () => false }],
    faults: { crashes: 0, partitions: 0 },
  };

  it("counts the calls of a function once, although it is both a request's and a timer's handler", () => {
    const module: Any = election();
    const shared = { ...module, upon: { ...module.upon, timer: { retry: module.upon.request.start } } };
    const text = textOf(reportOf({ ...setup, module: shared }), true).replace(/\s+/g, " ");
    expect(text).toContain("Handled: ask ×40, request.start or timer.retry ×20, vote ×20.");
  });

  it("is counted in the text, which names no callers if all processes get requests", () => {
    const text = textOf(reportOf(setup), true).replace(/\s+/g, " ");
    expect(text).toContain("Handled: ask ×40, request.start ×20, vote ×20. Indicated: elected ×20; never lost.");
    expect(text).not.toContain("Requests only");
  });

  it("has a warning for each doubt, once, in colour and right under the verdicts", () => {
    const report = reportOf(setup);
    expect(warningsOf(report)).toEqual([
      expect.stringContaining("I may be unable to fail"),
      "Never changed: votes (read by I).",
      "Never received: again.",
      "Never ran: timer.retry of election.",
      "Never reached: king.",
    ]);
    for (const text of [textOf(report), textOf(report, true)]) {
      expect(text).toMatch(/✔ .*\n {2}! Warning: I may be unable/);
      expect(text.match(/unable|timer\.retry|king/g)).toHaveLength(3);
    }
    expect(reportText(report, { ...plainTerminal, paint: painter(true) })).toContain("\u001b[33mWarning: Never ran");
  });

  it("leaves the properties undecided only with strictness, and then states each warning once", () => {
    const report = reportOf({ ...setup, properties: [...setup.properties, onElection(() => undefined)] });
    const verdictsOf = ({ verdicts }: RunReport) => verdicts.map(({ verdict }) => verdict);
    expect([report, strictly(report)].map(verdictsOf)).toEqual([
      ["holds", "holds"],
      ["unknown", "unknown"],
    ]);
    expect(textOf(strictly(report)).match(/Never ran/g)).toHaveLength(1);
  });

  it("warns of no handler of a lower module, and of nothing that a single replayed run lacks", () => {
    const lower = {
      ...stubbornLink(),
      upon: { ...stubbornLink().upon, timer: { ...stubbornLink().upon.timer, idle() {} } },
    };
    const links = stack(perfectLink(), { stubborn: stack(lower as Any, { fairLoss: network() }) } as Any);
    const report = reportOf({ ...setup, process: { stack: stack(setup.module, { links }) } });
    expect(warningsOf(report)).toContain("Never ran: timer.retry of election.");
    expect(textOf(report)).toContain("Not tried: the handler timer.idle of");
    expect(warningsOf({ ...report, isReplay: true }).join()).not.toContain("Never");
  });

  it("is whole in JSON", () =>
    expect(reportJson(reportOf(setup))).toHaveProperty("occurrences", {
      doubts: [expect.stringContaining("I may be unable to fail")],
      never: {
        changed: ["votes (read by I)"],
        received: ["again"],
        ran: ["timer.retry of election"],
        reached: ["king"],
      },
      requested: { a: 10, b: 10 },
      handled: { ask: 40, "request.start": 20, vote: 20 },
      indicated: { elected: 20, lost: 0 },
    }));

  it("has only the top module's inputs", () => {
    const links = stack(perfectLink(), { stubborn: stack(stubbornLink(), { fairLoss: network() }) });
    const process = { stack: stack(election(), { links }) };
    const { occurrences }: Any = reportJson(reportOf({ ...setup, process }));
    expect(Object.keys(occurrences.handled).sort()).toEqual(["ask", "request.start", "vote"]);
  });

  it("takes 20 sampled runs at most", () => {
    let runs = 0;
    const ready = prepared({ ...setup, properties: [onElection(() => undefined, { init: () => ({ run: runs++ }) })] });
    const findings = runCampaign(ready, { runs: 1 });
    runs = 0;
    audited(findings, ready, { runs: 100 });
    // Each sampled run has the property and its stand-in.
    expect(runs).toBe(2 * 20);
  });
});

it("the explorer leaves an invariant undecided if no state changes", () => {
  expect(explore(prepared({ module: ignoring })).verdicts[0]).toMatchObject({
    verdict: "unknown",
    clause: expect.stringContaining("no state of its module ever changed"),
  });
});

it("a cell of the matrix is undecided too if its property reads a misspelt field", () => {
  expect(decideCell(prepared({ properties: [atMostOne((s) => s.isleader)] }), { runs: 5 }, 0).outcome).toBe("unknown");
});

it("an async init of a property is refused", () => {
  const setup = { properties: [onElection(() => undefined, { init: async () => ({}) })] };
  expect(() => reportOf(setup)).toThrow("property P has the async function init");
});

it("a sampled run lasts as long as a property is pending", () => {
  const late = election({ timer: { late: (_s: Any, io: Any) => io.up.elected({ term: 1 }) } }, (_s: Any, io: Any) =>
    io.timers.late.set(3_000),
  );
  const waiting = onElection((seen, { args }) => Object.assign(seen, { term: args[0].trem ?? 0 }), {
    kind: "liveness",
    pending: (seen: Any) => (seen.term === undefined ? "nobody is elected" : null),
  });
  expect(outcomeOf({ module: late, properties: [waiting] })[1]).toContain("P reads event.args[0].trem");
});

describe("right code holds", () => {
  const numbered = {
    ...election(),
    init: () => ({ port: null, users: { user1: 0 } }),
    start: (s: Any, io: Any) => void Object.assign(s, { port: 80 + io.self }),
  };
  const distinct = invariant<Any>("I", "", (all) => new Set(all.map((s) => s.port)).size === all.length);
  const quiet = { module: numbered, workload: () => [], properties: [distinct] };

  it("if its state changes only at the start, and is right once all processes have started", () => {
    const started = { ...quiet, properties: [invariant<Any>("I", "", (all) => all.every((s) => s.port !== null))] };
    expect([outcomeOf(started)[0], explore(prepared(started)).verdicts[0]!.verdict]).toEqual(["holds", "holds"]);
  });

  it("if a table lacks a key that is like another", () => {
    const absent = invariant<Any>("I", "", (all) => all.every((s) => s.users.user2 === undefined));
    expect(outcomeOf({ ...quiet, properties: [absent] })[0]).toBe("holds");
  });

  it("if an optional field is like another", () => {
    const absent = invariant<Any>("I", "", (all) => all.every((s) => s.user === undefined && s.ports === undefined));
    expect(outcomeOf({ ...quiet, properties: [absent] })[0]).toBe("holds");
  });

  it("if it has no state, and a handler returns null", () => {
    const module = { ...election({}, (_s: Any, io: Any) => io.up.elected() ?? null), init: () => null };
    expect(outcomeOf({ module, properties: [onElection(() => undefined)] })[0]).toBe("holds");
  });

  it("and a generous bound is seen to be able to fail", () => {
    const few = onElection((seen, _, report) => void (seen.push(1) > 100 && report.violated("many")), {
      init: () => [],
    });
    expect(outcomeOf({ properties: [few] })).toEqual(["holds", expect.not.stringContaining("unable")]);
  });

  it("if its vocabulary has a certificate with several signers", () => {
    expect(outcomeOf({ ...quiet, vocabulary: [{ body: { body: 1, signers: [0, 0] } }] })[0]).toBe("holds");
  });

  it("and its signed messages count as received", () => {
    const signing = election({}, (s: Any, io: Any, from: number, message: Any) => {
      s.votedFor = from;
      if (message.kind === "ask") io.links.send(from, io.sign({ kind: "vote" }));
    });
    expect(outcomeOf({ module: signing })).toEqual(["holds", expect.not.stringContaining("Never received")]);
  });
});

describe("a property that keeps a value of a process", () => {
  const shrinking = {
    ...election(),
    disk: { entries: "log" },
    init: () => ({ list: [1, 2, 3], table: { a: 1 }, map: new Map([[1, 1]]), fixed: [1] }),
    upon: {
      request: {
        start(s: Any, io: Any) {
          s.list.pop();
          delete s.table.a;
          s.map.clear();
          io.disk.entries.append(1);
          io.links.send(io.self, { kind: "again" });
        },
      },
      links: { deliver: (_s: Any, io: Any) => void io.disk.entries.append(2) },
    },
  };
  const alone = {
    processes: [{ name: "a", stack: stack(shrinking, { links: network() }) }],
    workload: () => [{ node: 0, calls: [{ request: "start", args: [] }] }],
  };
  const sizeOf = (value: Any): number => value.size ?? Object.keys(value).length;
  const keeping = (read: (look: Any) => Any, differs = (a: Any, b: Any) => sizeOf(a) !== sizeOf(b)) => ({
    ...alone,
    properties: [
      property<Any>({
        id: "P",
        kind: "safety",
        text: "The size stays.",
        init: () => ({ kept: null }),
        inspect(s, look, report) {
          const now = look.state(0, "") && read(look);
          if (now === undefined) return;
          report.premise();
          if (s.kept !== null && differs(s.kept, now)) report.violated("it has changed");
          s.kept = now;
        },
      }),
    ],
  });
  const warning =
    "P keeps a value in own.kept that a process changes later, so the old value is lost: keep clone(value).";

  it.each([
    ["a list", (look: Any) => look.state(0, "").list],
    ["an object", (look: Any) => look.state(0, "").table],
    ["a Map", (look: Any) => look.state(0, "").map],
    ["a log", (look: Any) => look.log(0, "", "entries")?.entries],
  ])("gets a warning for %s that changes, and is violated with a copy", (_, read) => {
    expect(warningsOf(reportOf(keeping(read)))).toContain(warning);
    expect(outcomeOf(keeping((look) => clone(read(look))))[0]).toBe("violated");
  });

  it("gets a warning for a view that is live", () => {
    const changed = (s: Any, { after }: Any, report: Any) => {
      report.premise();
      if (after?.length < s.kept?.length) report.violated("it has shrunk");
      s.kept = after;
    };
    const of = (look: Any, node: number) => look.state(node, "")?.list ?? null;
    const viewer = ownViewing({ id: "P", text: "It never shrinks.", init: () => ({}), view: { of, changed } });
    const report = reportOf({ ...alone, properties: [viewer] });
    expect(warningsOf(report)).toContain(warning.replace("own.kept", "own.memory.kept"));
  });

  it("gets none from the explorer, which copies its state", () => {
    const ready = prepared(
      keeping(
        (look) => look.state(0, "").list,
        (a, b) => b.length > a.length,
      ),
    );
    const warned = (isExplored: boolean) =>
      JSON.stringify(audited<Any>(explore(ready), ready, { isExplored }).occurrences).includes("keeps");
    expect([warned(false), warned(true)]).toEqual([true, false]);
  });

  it("gets none if the value never changes, or if it only compares identities", () => {
    const fixed = keeping((look) => look.state(0, "").fixed);
    const identical = keeping(
      (look) => look.state(0, "").list,
      (a, b) => a !== b,
    );
    for (const setup of [fixed, identical])
      expect(outcomeOf(setup)).toEqual(["holds", expect.not.stringContaining("keeps")]);
  });
});

it("shards add their counts", () => {
  const shards = [1, 11].map((seed) => reportOf({ properties: [atMostOne(() => false)] }, undefined, seed));
  expect(textOf(mergeRuns(JSON.parse(JSON.stringify(shards))), true)).toContain("request.start ×40");
});
