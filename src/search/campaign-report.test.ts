import { expect, it } from "vitest";
import { findScenario } from "../lab/index.ts";
import { prepare } from "../simulate/index.ts";
import { searchAndReport } from "./campaign-report.ts";
import { effortOf } from "./text/report-text.ts";
import { painter } from "./text/terminal-text.ts";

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

it("a report names the processes that never fail", () => {
  const textOf = (id: string) => effortOf(reportOn(id), { ...drawing, paint: painter(false) });
  expect(textOf("transactions/snapshot-isolation")).toContain("Never faulty: server 1.");
  expect(textOf("links/perfect")).not.toContain("Never faulty");
  // Its runs draw who may crash.
  expect(textOf("consensus/viewstamped")).not.toContain("Never faulty");
});

it("a single server gets a verdict, although the network can't lose its messages to itself", () => {
  const { verdicts } = reportOn("consensus/raft-figure-2", { n: 1, f: 0 });
  expect(verdicts.find(({ property }) => property === "CommittedOnQuorum")?.verdict).toBe("holds");
});
