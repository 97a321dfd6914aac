import { expect, it } from "vitest";
import { findScenario } from "../../../src/course/lab/index.ts";
import { prepare, replayString, runOnce } from "../../../src/tools/simulator/index.ts";
import { quorateHere } from "./command.ts";

it("reports unknown, not violated, if the shrinker has delayed a message forever", async () => {
  const scenario = "broadcast/best-effort";
  const prepared = prepare(findScenario(scenario)!, { f: 0 }, { network: "reliable" });
  const source = { kind: "seed", seed: 1, edits: [{ name: "never", which: 1, count: 0, value: 1 }] } as const;
  expect(runOnce(prepared, source).violations).toMatchObject([{ property: "BEB1" }]);
  const { model, parameters } = prepared;
  const replay = replayString({ scenario, code: "older", model, parameters, source, property: "BEB2" });
  const { stdout } = await quorateHere(["replay", replay, "--anyway", "--json"]);
  expect(JSON.parse(stdout).verdicts[0]).toMatchObject({ property: "BEB1", verdict: "unknown" });
});
