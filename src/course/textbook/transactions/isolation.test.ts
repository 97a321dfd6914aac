import { expect, it } from "vitest";
import { answersOfStory } from "../../../../test/support/answers.ts";
import { runsOf } from "../../../../test/support/scale.ts";
import { type Prepared, prepare, runCampaign, runStory } from "../../../tools/simulator/index.ts";
import { snapshotIsolationScenario, twoPhaseLockingScenario } from "./isolation.scenario.ts";
import { writeSkew } from "./isolation.story.ts";

const isolationOf = (prepared: Prepared): string | undefined =>
  runCampaign(prepared, { runs: runsOf(40, 1_000), cover: "outside" }).verdicts.find(
    ({ property }) => property === "TX1",
  )?.verdict;

it("write skew violates serializability, but not snapshot isolation", () => {
  expect(runStory(snapshotIsolationScenario, writeSkew).violated).toEqual(["TX1"]);
  expect(runStory(snapshotIsolationScenario, { ...writeSkew, parameters: { clients: 2 } }).violated).toEqual([]);
});

it("two-phase locking prevents write skew by aborting the younger transaction", () => {
  expect(answersOfStory(twoPhaseLockingScenario, "aborted")).toEqual(["client 2"]);
  expect(answersOfStory(twoPhaseLockingScenario, "committed")).toHaveLength(1);
});

it("validating reads makes snapshot isolation strictly serializable", () => {
  expect(isolationOf(prepare(snapshotIsolationScenario, { validatesReads: true, claim: "strict-serializable" }))).toBe(
    "holds",
  );
});

it("two-phase locking that releases read locks early still gives read committed", () => {
  const rules = { bug: "releases-read-locks-early" };
  expect(isolationOf(prepare(twoPhaseLockingScenario, { claim: "read-committed" }, {}, { rules }))).toBe("holds");
});
