import { describe, expect, it } from "vitest";
import { answersOfStory } from "../../../../test/support/answers.ts";
import { runsOf } from "../../../../test/support/scale.ts";
import { prepare, runCampaign, runOnce } from "../../../tools/simulator/index.ts";
import { idsFrom } from "../roles.setup.ts";
import { broadcastStrengths, byBroadcastScenario, updateKinds } from "./by-broadcast.scenario.ts";
import { capScenario } from "./cap.scenario.ts";
import { capWaits } from "./cap.story.ts";
import { chainScenario, craqScenario } from "./chain-replication.scenario.ts";
import { primaryBackupScenario } from "./primary-backup.scenario.ts";

it("the example runs end as their captions say", () => {
  expect(answersOfStory(primaryBackupScenario, "readReturn")).toEqual(['client 2 ["a1"]']);
  expect(answersOfStory(chainScenario, "appendReturn")).toEqual(["client 1"]);
  expect(answersOfStory(craqScenario, "readReturn")).toEqual(["client 2 []", 'client 2 ["a1"]']);
  expect(answersOfStory(capScenario, "readReturn")).toEqual(["east 0"]);
  expect(answersOfStory(capScenario, "readReturn", capWaits)).toEqual([]);
});

it.each(updateKinds)(
  "replicas of a $data diverge exactly if the broadcast is weaker than $needs",
  ({ data, needs }) => {
    const diverging = broadcastStrengths.filter((broadcast) => {
      const prepared = prepare(byBroadcastScenario, { data, broadcast });
      return idsFrom(1, runsOf(20, 1_000)).some(
        (seed) => runOnce(prepared, { kind: "seed", seed, edits: [] }).violations.length > 0,
      );
    });
    expect(diverging).toEqual(broadcastStrengths.slice(broadcastStrengths.indexOf(needs) + 1));
  },
);

describe("CAP, over every order of one write and one read", () => {
  it.each([
    ["answer", true, ["LIN violated", "CAP1 holds"]],
    ["wait", true, ["LIN holds", "CAP1 violated"]],
    ["wait", false, ["LIN holds", "CAP1 holds"]],
  ])("CAP: choosing to %s (partition: %s) gives the verdicts %j", (choice, partition, expected) => {
    const prepared = prepare(capScenario, { choice, partition, both: true, operations: 1 });
    const { verdicts } = runCampaign(prepared, { runs: 10_000, exhaustive: true, shrinkRunsMax: 0 });
    expect(verdicts.map(({ property, verdict }) => `${property} ${verdict}`)).toEqual(expected);
  });
});
