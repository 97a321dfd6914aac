import { expect, it } from "vitest";
import { mutantsAreFound } from "../../../../../test/conformance/mutants.ts";
import { answersIn } from "../../../../../test/support/outcomes.ts";
import { prepare, runOnce } from "../../../../tools/simulator/index.ts";
import { strongConsensusScenario, weakConsensusScenario } from "./consensus.scenario.ts";
import { byzantineConsensusMutants } from "./known-bugs.ts";

mutantsAreFound(byzantineConsensusMutants, [weakConsensusScenario, strongConsensusScenario]);

it("strong consensus decides a shared proposal or null, never a value that only one process proposed", () => {
  // A traitor could be the second proposer of any value.
  const prepared = prepare(strongConsensusScenario, { f: 0 });
  const decisions = Array.from({ length: 20 }, (_, at) =>
    answersIn(runOnce(prepared, { kind: "seed", seed: at + 1, edits: [] }, { trace: true }).trace!),
  );
  expect(new Set(decisions.flat().map((text) => text.split(" ")[1]))).toEqual(new Set(["attack", "retreat", "null"]));
});
