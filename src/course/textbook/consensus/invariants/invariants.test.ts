import { describe, expect, it } from "vitest";
import { explore } from "../../../../tools/explorer/index.ts";
import { type AnyScenario, prepare, runOnce, runStory, searchedSource } from "../../../../tools/simulator/index.ts";
import { flexiblePaxosScenario, multiPaxosScenario } from "../log/multi-paxos.scenario.ts";
import { disjointQuorums } from "../log/multi-paxos.story.ts";
import { viewstampedScenario } from "../log/viewstamped.scenario.ts";
import { forgetsAtRestart } from "../paxos/known-bugs.ts";
import { paxosSafetyScenario } from "../paxos/paxos.scenario.ts";

/** Whether one of the first runs violates an invariant while all processes still agree. */
const warnsEarly = (scenario: AnyScenario, rules: object, invariant: string): boolean => {
  const prepared = prepare(scenario, {}, {}, { rules });
  return Array.from({ length: 60 }, (_, seed) => seed).some((seed) => {
    const { violations } = runOnce(prepared, searchedSource(seed), { cover: "outside", stopAtViolation: false });
    const violated = violations.map(({ property }) => property);
    return violated.includes(invariant) && !violated.includes("C4") && !violated.includes("LOG1");
  });
};

describe("invariants report a fault in runs in which the processes still agree", () => {
  it.each([
    ["a forgotten promise", paxosSafetyScenario, { acceptorMemory: forgetsAtRestart }, "PromisesKept"],
    ["a forgotten vote", paxosSafetyScenario, { acceptorMemory: forgetsAtRestart }, "VotesKept"],
    ["a reused ballot", paxosSafetyScenario, { lastRound: () => 0 }, "OneValuePerBallot"],
    ["a leader without promises", multiPaxosScenario, { bug: "skips-phase-1" }, "ProposalsAreSafe"],
    ["a replica that forgets its log", viewstampedScenario, { bug: "skips-recovery" }, "LogsAreKept"],
  ] as const)("%s", (_fault, scenario, rules, invariant) => {
    expect(warnsEarly(scenario, rules, invariant)).toBe(true);
  });
});

it("with disjoint quorums, the first proposal is unsafe already", () => {
  expect(runStory(flexiblePaxosScenario, disjointQuorums).violated).toEqual(["ProposalsAreSafe", "LOG1"]);
});

it("a state-space search skips the invariants, and says so", () => {
  const { verdicts, bounds } = explore(prepare(paxosSafetyScenario, { n: 1, proposers: 1, f: 0, attempts: 1 }), {
    statesMax: 500,
  });
  expect(verdicts.map(({ property }) => property)).toEqual(["C2", "C3", "C4"]);
  expect(bounds.at(-1)).toMatch(/^auxiliary invariants are not checked: PromisesKept, VotesKept/);
});
