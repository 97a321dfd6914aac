import { expect, it } from "vitest";
import { findScenario } from "../../course/lab/index.ts";
import { type CampaignResult, type Draw, prepare } from "../simulator/index.ts";
import { ordered, searchAndReport } from "./campaign-report.ts";
import { drawnOptions } from "./drawn-options.ts";
import { effortOf, reportText, violationText } from "./text/report-text.ts";
import { painter, plainTerminal } from "./text/terminal-text.ts";

const drawing = { width: 80, ascii: false, colour: false };

const reportOn = (id: string, set = {}) => {
  const options = { runs: 40, seed: 1, shrinkRunsMax: 0, code: "test" };
  const { report } = searchAndReport(prepare(findScenario(id)!, set), options, {
    drawing,
    code: "test",
    exhaustive: false,
  });
  return { ...report, scenario: id, title: id, seconds: 0 };
};

it("an exception is headed as one", () => {
  const thrown = { property: "protocol", clause: "process p1 throws: TypeError", diagram: "" };
  expect(violationText(thrown, plainTerminal)).toBe("A handler threw.\nProcess p1 throws: TypeError.");
});

it("a report names the processes that never fail", () => {
  const textOf = (id: string) => effortOf(reportOn(id), { ...drawing, paint: painter(false) });
  expect(textOf("transactions/snapshot-isolation")).toContain("Never faulty: server 1.");
  expect(textOf("links/perfect")).not.toContain("Never faulty");
  // Its runs draw who may crash.
  expect(textOf("consensus/viewstamped")).not.toContain("Never faulty");
});

it("a process that fails only in a rare variant of the swarm is not called never faulty", () => {
  const prepared = prepare(findScenario("consensus/paxos")!);
  const faults = { candidates: [0] };
  const neverFaultyWith = (share: number) => {
    const swarm = (draw: Draw) => (draw.chance("rare", share) ? { faults: { candidates: [1] } } : {});
    const task = { drawing, code: "test", exhaustive: false };
    return searchAndReport({ ...prepared, setup: { ...prepared.setup, faults, swarm } }, { runs: 300 }, task).report
      .neverFaulty;
  };
  const names = prepared.setup.processes.map(({ name }) => name);
  expect(neverFaultyWith(0)).toEqual(names.slice(1));
  expect(neverFaultyWith(0.02)).toEqual(names.slice(2));
});

it("a single server gets a verdict, although the network can't lose its messages to itself", () => {
  const { verdicts } = reportOn("consensus/raft-figure-2", { n: 1, f: 0 });
  expect(verdicts.find(({ property }) => property === "CommittedOnQuorum")?.verdict).toBe("holds");
});

it("long counterexamples are drawn last: safety before liveness, the shortest first", () => {
  const found = [
    ["long liveness", "liveness", 100],
    ["longest", "safety", 10_000],
    ["long", "safety", 109],
    ["short", "safety", 20],
    ["shortest", "liveness", 5],
  ] as const;
  const result = {
    verdicts: found.map(([property, kind]) => ({ property, kind })),
    counterexamples: new Map(found.map(([property, , events]) => [property, { events }])),
  } as unknown as CampaignResult;
  expect(ordered(result, undefined).map(({ property }) => property)).toEqual([
    "short",
    "shortest",
    "long",
    "longest",
    "long liveness",
  ]);
});

it("a very long replay string gives way to that of the unshrunk run", () => {
  const textOf = (replay: string) =>
    violationText({ property: "P1", clause: "wrong", diagram: "", replay, unshrunkReplay: "q1:seed" }, plainTerminal);
  expect(textOf("x".repeat(4_000))).toContain(`replay ${"x".repeat(4_000)}\n`);
  expect(textOf("x".repeat(4_001))).toMatch(/4,001 characters[^x]*before\sshrinking[^x]*npx quorate replay q1:seed\n/);
});

it("the list of further violations fits the terminal", () => {
  const violations = Array.from({ length: 20 }, (_, at) => ({
    property: `Property${at}`,
    clause: "wrong",
    diagram: "",
  }));
  const [, list] = reportText({ ...reportOn("links/perfect"), violations }, plainTerminal).split("\n\nAlso violated");
  expect(list).toContain("Property19");
  expect(`Also violated${list}`.split("\n").filter(({ length }) => length > 80)).toEqual([]);
});

it("a report stays data if the swarm picks a function", () => {
  const prepared = prepare(findScenario("consensus/paxos")!);
  const swarm = (draw: Draw) => draw.pick("variant", [() => ({ windowMs: draw.pick("window", [500]) })])();
  const watched = { ...prepared, setup: { ...prepared.setup, swarm } };
  expect(drawnOptions(watched, { kind: "seed", seed: 1, edits: [] })).toEqual([
    ["variant", "alternative 1 of 1"],
    ["window", 500],
  ]);
});
