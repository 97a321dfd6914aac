import { expect, it } from "vitest";
import { everyMemberKnows, newReplica } from "./replica-state.ts";

it("a feature is used only once every voter and learner has announced it", () => {
  const replica = newReplica<never>();
  replica.configuration = { voters: [0, 1], votersOutgoing: [], learners: [2] };
  const knows = (feature: string): boolean => everyMemberKnows(replica, 0, feature);
  replica.features.set(1, ["chunks"]);
  expect(knows("chunks")).toBe(false);
  replica.features.set(2, ["chunks", "relay"]);
  expect([knows("chunks"), knows("relay")]).toEqual([true, false]);
  // The member restarted with the previous release.
  replica.features.set(1, []);
  expect(knows("chunks")).toBe(false);
});
