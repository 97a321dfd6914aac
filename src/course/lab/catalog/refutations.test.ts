import { describe, expect, it } from "vitest";
import { decideCell } from "../../../tools/reports/cell.ts";
import { prepare } from "../../../tools/simulator/index.ts";
import { findScenario } from "../index.ts";
import { storedRunOf } from "./refutations.ts";
import { findingOf } from "./theory.ts";

describe("a cell of the lab", () => {
  it("shows the stored run of a violation that needs other settings", () => {
    const scenario = findScenario("byzantine/proof-of-work")!;
    const prepared = prepare(scenario, {}, { network: "fair-loss" });
    const cell = decideCell(prepared, { runs: 1, shrinkRunsMax: 0 }, 0, storedRunOf(scenario, prepared.model));
    expect(cell).toMatchObject({ outcome: "violated", settings: { loss: 0.9 } });
  });

  it("says holds only where theory expects it", () => {
    const findings = (["holds", "violated", "no claim"] as const).map((expected) => findingOf("holds", { expected }));
    expect(findings).toEqual(["holds", "not refuted", "not refuted"]);
  });
});
