import { expect, it } from "vitest";
import { knownBugs } from "../../course/lab/catalog/bugs.ts";
import { findScenario } from "../../course/lab/index.ts";
import { prepare } from "../simulator/index.ts";
import { searchAndReport } from "./campaign-report.ts";

const task = { drawing: { width: 80, colour: false, ascii: false }, code: "test", exhaustive: false };

const violationOf = (id: string, property: string, seed: number, shrinkStepsMax: number) => {
  const { scenario, parameters, model, rules } = knownBugs().find((bug) => bug.id === id)!;
  const prepared = prepare(findScenario(scenario)!, parameters, model, { rules });
  const until = { isWanted: (one: string) => one === property, runsAfter: 0 };
  const { report, result } = searchAndReport(prepared, { seed, first: property, until, shrinkStepsMax }, task);
  const { events } = result.counterexamples.get(property)!.result.trace!;
  return { ...report.violations.find((violation) => violation.property === property)!, events };
};

it("figure 8 shows the rival's election, and the logs at the end", () => {
  const { clause, diagram } = violationOf("raft/R1", "ElectableIsComplete", 194, 120_000);
  const [, rival] = /process (s\d) lacks/.exec(clause)!;
  expect(diagram.match(/candidate → leader/g)!.length).toBeGreaterThanOrEqual(3);
  expect(diagram).toMatch(new RegExp(`Log \\(its[\\s\\S]*${rival} .*\\d:t\\d+ no-op`));
});

it("replicated states that differ are told apart, with the path and both values", () => {
  expect(violationOf("snapshot/S7", "SMR4", 1, 0).clause).toMatch(
    /differ in sessions\[0\]: .* in the first, .* in the second$/,
  );
});

it("a long liveness violation loses most of its calls, marks the pending one and shows one turn of its end", () => {
  const { diagram, events } = violationOf("requests/change-unanswered", "LogAnswers", 301, 150_000);
  // The operator alone makes 16 calls.
  expect(events.filter(({ kind }) => kind === "call").length).toBeLessThanOrEqual(8);
  expect(diagram).toMatch(/^! .* changeMembers\(/m);
  expect(diagram).toMatch(/role: leader → follower[\s\S]*only steps like these[\s\S]*timeout heartbeat/);
  expect(diagram).not.toMatch(/lastId|checksum/);
});

it("an answer that is not linearizable is reported with its wrong field", () => {
  const { clause, diagram } = violationOf("key-value/version-off-by-one", "LIN", 11, 0);
  expect(clause).toContain("response.succeeded is true, but must be false");
  expect(diagram).toMatch(/keys: "c" version 3[\s\S]*Log \(its[\s\S]*transaction\(\[version\("c"\) </);
});
