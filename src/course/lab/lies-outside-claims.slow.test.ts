import { expect, it } from "vitest";
import { prepare, runCampaign, runOnce, searchedSource } from "../../tools/simulator/index.ts";
import { findScenario } from "./index.ts";

const withTraitors = (id: string) => prepare(findScenario(id)!, {}, { nodes: "byzantine" });

it("a message to a process that does not exist is a violation, also if it waited for the disk", () => {
  const prepared = withTraitors("sharding/moving-ranges");
  const clauses = Array.from({ length: 20 }, (_, at) =>
    runOnce(prepared, searchedSource(at + 1), { stopAtViolation: false, eventsMax: 20_000 }).violations.map(
      ({ clause }) => clause,
    ),
  );
  expect(clauses.flat().join("\n")).toMatch(/sends to process \d+, and the last one is 11/);
});

it("Raft's properties survive the malformed messages of a traitor, and report a violation", () => {
  const { verdicts } = runCampaign(withTraitors("consensus/raft-swarm"), { runs: 30, shrinkRunsMax: 0 });
  expect(verdicts.map(({ verdict }) => verdict)).toContain("violated");
});
