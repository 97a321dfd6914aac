import { expect, it } from "vitest";
import type { ServiceOptions } from "../replicated-service.ts";
import { appendAppendGet, exhausted } from "../test-support/one-replica.ts";

it("needs links that double nothing: the copy of a refused command is not the last one at large", () => {
  // No more than is needed: whatever comes twice may come any number of times, and wait at the replica as often.
  const bounds: ServiceOptions = { limits: { sessionsMax: 1 }, replica: { waitingMax: 1 } };
  const one = appendAppendGet.slice(0, 1);
  const result = exhausted(bounds, { network: "set", timeoutsMax: 1, first: "AMO1" }, one);
  expect(result.verdicts.find(({ property }) => property === "AMO1")?.verdict).toBe("violated");
});
