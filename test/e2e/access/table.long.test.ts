import { expect, it } from "vitest";
import { runTable } from "./table.ts";

it("permits and refuses every operation, over every protocol, for every user, at leader and follower", async () => {
  const { faults, permitted, refused } = await runTable(() => true);
  expect(faults).toEqual([]);
  expect(Math.min(permitted, refused)).toBeGreaterThan(1_000);
});
