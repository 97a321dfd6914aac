import { describe, expect, it } from "vitest";
import { TraceBuilder } from "../../../test/support/trace-builder.ts";
import { perfectLink } from "../../course/textbook/links/perfect-link.ts";
import { stubbornLink } from "../../course/textbook/links/stubborn-link.ts";
import { type Links, type Module, network, type Port, stack } from "../../model/index.ts";
import { invariant, property } from "../checkers/index.ts";
import { explore } from "../explorer/index.ts";
import { type AnyScenario, prepare, runCampaign, type Scenario, scenario } from "../simulator/index.ts";
import { type Drawing, drawViolation } from "./draw-violation.ts";
import { drawCounterexample, observeExplored } from "./explain/observe-run.ts";

const drawing = { width: 80, colour: false, ascii: false };

interface Notes extends Port {
  readonly requests: { readonly write: (text: string) => void };
}

/** Each process keeps a note, and tells the witness, the last process. The writers never hear of each other. */
const notebook: Module<{
  provides: Notes;
  uses: { links: Links<string> };
  state: { note: { text: string } | null; heard: number };
  disk: { writes: number };
}> = {
  name: "notebook",
  source: "this test",
  disk: { writes: 0 },
  init: () => ({ note: null, heard: 0 }),
  upon: {
    request: {
      write(s, io, text) {
        s.note = { text };
        io.disk.writes.set(io.disk.writes.value + 1);
        io.links.send(2, "written");
      },
    },
    links: { deliver: (s) => void s.heard++ },
  },
};

/** An invariant that reports no events. */
const sameNotes = property<null>({
  id: "SameNotes",
  kind: "safety",
  text: "The writers have the same note.",
  init: () => null,
  inspect(_s, look, report) {
    const [one, other] = [0, 1].map((node) => (look.state(node, "") as { note: object | null } | undefined)?.note);
    if (one == null || other == null) return;
    report.premise();
    report.violated("the states of process 0 and process 1 differ");
  },
});

const scenarioOf = (links = network<string>(), more: Partial<Scenario> = {}, module = notebook): AnyScenario =>
  scenario({
    id: "test/notes",
    title: "Notes",
    model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
    parameters: {},
    setup: () => ({
      processes: ["ann", "bob", "cyd"].map((name) => ({ name, stack: stack(module, { links }) })),
      workload: () => ["red", "blue"].map((text, node) => ({ node, calls: [{ request: "write", args: [text] }] })),
      properties: [sameNotes],
    }),
    ...more,
  });

const drawn = (subject: AnyScenario, how: Drawing = drawing): string => {
  const prepared = prepare(subject);
  return drawCounterexample(prepared, runCampaign(prepared, { runs: 1 }).counterexamples.get("SameNotes")!, how);
};

describe("the counterexample of an invariant without hints", () => {
  const explored = (): string => {
    const prepared = prepare(scenarioOf());
    return drawViolation(observeExplored(prepared, explore(prepared).counterexamples.get("SameNotes")!), drawing);
  };

  it.each([
    ["a random run", () => drawn(scenarioOf())],
    ["an exhaustive search", explored],
  ])("from %s shows concurrent steps, their changes, the final state and where it differs", (_, draw) => {
    const text = draw();
    expect(text).toMatch(/request write\("red"\)\n.*↳ disk\.writes = 1/);
    expect(text).toMatch(/request write\("blue"\)\n.*↳ disk\.writes = 1/);
    expect(text).toContain('note: null → (text "red")');
    expect(text).toMatch(/State at the end:\n {2}ann {2}note = \(text "red"\).*; disk\.writes = 1/);
    expect(text).toContain('Where ann and bob differ:\n  note.text: "red" against "blue"');
  });

  it("leaves out the state of links", () => {
    const links = stack(perfectLink<string>(), { stubborn: stack(stubbornLink(), { fairLoss: network() }) });
    const changes = drawn(scenarioOf(links as never)).match(/[\w.]+(?=: .* →| \+?= )/g);
    expect(new Set(changes)).toEqual(new Set(["disk.writes", "note"]));
  });

  it("ends with the scenario's views, or says that they threw", () => {
    const views: Scenario["views"] = ({ record }) => [
      { kind: "lists", title: "Writes", rows: [{ name: "ann", items: [{ text: `${record(0, "", "writes")}` }] }] },
    ];
    expect(drawn(scenarioOf(undefined, { views }))).toContain("Writes, at the end:\n  ann  1\n");
    const throwing = (): never => {
      throw new Error("no such log");
    };
    expect(drawn(scenarioOf(undefined, { views: throwing }))).toMatch(
      /State at the end[\s\S]*views threw: no such log/,
    );
  });

  it("shows what a row changed in the views if the processes have many variables", () => {
    // The notebook itself has two fields and a record.
    const withVariables = (count: number): typeof notebook => {
      const counters = Object.fromEntries(Array.from({ length: count - 3 }, (_, at) => [`counter${at}`, 0]));
      return { ...notebook, init: () => ({ note: null, heard: 0, ...counters }) };
    };
    const views: Scenario["views"] = ({ names, record }) => {
      const rows = names.map((name, node) => ({ name, cells: [{ text: `${record(node, "", "writes") ?? 0}` }] }));
      return [{ kind: "table", title: "Notes", columns: ["notes taken"], rows }];
    };
    const changesIn = (module: typeof notebook) => drawn(scenarioOf(undefined, { views }, module)).match(/(?<= ↳ ).*/g);
    expect(changesIn(withVariables(22))).toContain("notes taken: 0 → 1");
    expect(changesIn(withVariables(20))!.join()).toContain("disk.writes = 1");
  });

  it.each([40, 60, 80])("fits %i columns of ASCII", (width) => {
    const lines = drawn(scenarioOf(), { width, colour: false, ascii: true }).split("\n");
    expect(lines.filter((line) => line.length > width || /[^ -~]/.test(line))).toEqual([]);
  });
});

it("a twin's own messages are no lies, and a fabricated one is", () => {
  const build = new TraceBuilder(["ann", "bob"]);
  build.add("fault", 0, { name: "byzantine begin", data: { kind: "byzantine", behaviour: "twins" } });
  const asked = build.add("request", 0, { path: "links", name: "send", data: [1, "yes"] });
  for (const data of ["yes", "no"])
    build.add("deliver", 1, { peer: 0, data, cause: build.add("send", 0, { peer: 1, data }) });
  const trace = build.trace();
  const text = drawViolation(
    { trace, slice: new Set(trace.events.map(({ id }) => id)), clause: "", events: [asked] },
    drawing,
  );
  expect(text.match(/lie: .*/g)).toEqual(['lie: "no"']);
  expect(text).toContain("Twins: ann runs as two correct copies");
});

it("marks a lie in a run without requests, and explains no mark that the rows lack", () => {
  const build = new TraceBuilder(["ann", "bob"]);
  build.add("fault", 0, { name: "byzantine begin", data: { kind: "byzantine", behaviour: "arbitrary" } });
  build.add("deliver", 1, { peer: 0, data: "no", cause: build.add("send", 0, { peer: 1, data: "no" }) });
  expect(drawnWhole(build)).toContain('lie: "no"');
  expect(drawn(scenarioOf(), drawing)).toContain("↳ is what a step changed in its process.");
});

const drawnWhole = (build: TraceBuilder): string => {
  const trace = build.trace();
  return drawViolation({ trace, slice: new Set(trace.events.map(({ id }) => id)), clause: "", events: [] }, drawing);
};

it("a certificate that has no room in its row is given below, with its signers and their values", () => {
  const build = new TraceBuilder(["ann", "bob", "cyd"]);
  const votes = ["x", "x", "y"].map((value, signer) => ({ signer, body: { view: 1, value } }));
  const data = { kind: "propose", votes };
  build.add("deliver", 1, { peer: 0, data, cause: build.add("send", 0, { peer: 1, data }) });
  expect(drawnWhole(build).replace(/\s+/g, " ")).toContain(
    'ms: propose([(view 1, value "x") signed by ann, bob; (view 1, value "y") signed by cyd])',
  );
});

it("a message without a kind is not named after its first field", () => {
  const build = new TraceBuilder(["ann", "bob"]);
  build.add("call", 0, { name: "start", data: [] });
  build.add("send", 0, { peer: 1, data: { round: 1, value: 0 } });
  expect(drawnWhole(build)).toContain("Sent, but not arrived: message from ann to bob.");
});

it("a message that a link had held back is drawn where the protocol gets it", () => {
  const build = new TraceBuilder(["ann", "bob"]);
  build.add("request", 0, { path: "links", name: "send", data: [1, "first"] });
  const arrival = build.add("deliver", 1, {
    peer: 0,
    data: "first",
    cause: build.add("send", 0, { peer: 1, data: "first" }),
  });
  for (const text of ["first", "second"])
    build.add("indication", 1, { path: "links", name: "deliver", data: [0, text] });
  const text = drawViolation(
    { trace: build.trace(), slice: new Set([arrival]), clause: "", events: [arrival] },
    drawing,
  );
  expect(text.match(/held back.*/g)).toEqual(['held back: "second"']);
});

it("a write that waits for disk space is named, although the sync of an earlier write ends after it", () => {
  const build = new TraceBuilder(["ann"]);
  build.add("fault", 0, { name: "disk-stays-full begin", data: {} });
  for (const at of [10, 20])
    build.add("disk", 0, { name: "write", at, data: [{ kind: "set", path: "", name: "time", value: at }] });
  build.add("disk", 0, { name: "sync", data: 1, at: 21 });
  const last = build.add("call", 0, { name: "read", data: [], at: 2_000 });
  const text = drawViolation({ trace: build.trace(), slice: new Set([last]), clause: "", events: [] }, drawing);
  expect(text).toContain("What ann wrote at 20 ms waits for disk space: disk.time = 20.");
  expect(text).toMatch(/ 20 +· +a write waits for disk space/);
});

it("names a write that is not durable yet, if its process has gone on", () => {
  const build = new TraceBuilder(["ann", "bob"]);
  build.add("disk", 0, { name: "write", at: 10, data: [{ kind: "set", path: "", name: "vote", value: 1 }] });
  build.add("deliver", 0, { peer: 1, data: "hi", cause: build.add("send", 1, { peer: 0, data: "hi" }) });
  expect(drawnWhole(build)).toContain("What ann wrote at 10 ms is not durable yet: disk.vote = 1.");
});

describe("a process that gives up after some retries", () => {
  const retrying = (
    retriesMax: number,
  ): Module<{ provides: Notes; uses: Record<never, never>; state: { retries: number }; timers: { retry: [] } }> => ({
    name: "retrying",
    source: "this test",
    init: () => ({ retries: 0 }),
    upon: {
      request: { write: (_s, io) => io.timers.retry.set(1) },
      timer: {
        retry(s, io) {
          if (++s.retries < retriesMax) io.timers.retry.set(1);
        },
      },
    },
  });
  const drawnAfter = (retriesMax: number): string => {
    const patient = invariant<{ retries: number }>("SameNotes", "It goes on.", ([one]) => one?.retries !== retriesMax);
    const setup = () => ({
      processes: [{ name: "ann", stack: stack(retrying(retriesMax), {}) }],
      workload: () => [{ node: 0, calls: [{ request: "write", args: ["red"] }] }],
      properties: [patient],
    });
    return drawn(scenarioOf(undefined, { setup }));
  };

  it("shows the first retry, a count, and the last change before the marked step", () => {
    const text = drawnAfter(40);
    expect(text).toMatch(
      /retries: 0 → 1\n.*repeated: 37 × timeout retry\n.*\n.*retries: 38 → 39\n!.*\n.*retries: 39 → 40/,
    );
  });

  it("shows each of a few retries, and folds more", () => {
    expect(drawnAfter(7).match(/timeout retry/g)).toHaveLength(7);
    expect(drawnAfter(9)).toContain("repeated: 6 × timeout retry");
  });
});

describe("a run with more steps than rows", () => {
  const build = new TraceBuilder(["ann", "bob"]);
  const beat = (): void => {
    for (let count = 0; count < 100; count++) {
      build.add("timer", 0, { name: "beat", data: [] });
      build.add("answer", 0, { name: "alive", data: [] });
    }
  };
  beat();
  build.add("call", 1, { name: "acquire", data: [{ words: "some words ".repeat(30), key: "needle" }] });
  beat();
  const last = build.add("call", 0, { name: "release", data: [] });
  const trace = build.trace();
  const text = drawViolation(
    { trace, slice: new Set([last]), clause: 'bob holds "needle"', events: [last] },
    drawing,
    10,
  );

  it("keeps the rare step in its middle, and says what was repeated", () => {
    expect(text).toMatch(/repeated: 99 × timeout beat[\s\S]*request acquire[\s\S]*repeated: 100 × timeout beat/);
  });

  it("counts the steps that differ, but have no room", () => {
    const varied = new TraceBuilder(["ann"]);
    const calls = [..."abcdefghijklmnopqrst"].map((name) => varied.add("call", 0, { name, data: [] }));
    const run = { trace: varied.trace(), slice: new Set(calls), clause: "it is wrong", events: calls.slice(-1) };
    expect(drawViolation(run, drawing, 10)).toMatch(/10 steps not shown[\s\S]*Not shown: 10 events for lack of room/);
  });

  it("has room for 60 steps by default", () => {
    const varied = new TraceBuilder(["ann"]);
    const letters = [..."abcdefgh"];
    const names = letters.flatMap((one) => letters.map((other) => one + other));
    const calls = names.map((name) => varied.add("call", 0, { name, data: [] }));
    const run = { trace: varied.trace(), slice: new Set(calls), clause: "it is wrong", events: calls.slice(-1) };
    expect(drawViolation(run, drawing).match(/» .*request/g)).toHaveLength(60);
  });

  it("quotes a value of the verdict that its row has cut", () => {
    expect(text).toMatch(/"needle" is in request acquire at bob[\s\S]*key: "needle"/);
  });
});
