import { expect, it } from "vitest";
import type { ServiceOptions } from "../../../service/replication/replicated-service.ts";
import { appendAppendGet, exploreOneReplica } from "../../../service/replication/test-support/one-replica.ts";

it("at-most-once is violated on links that duplicate messages, because a rejected command may arrive again", () => {
  // Minimal limits keep the search finite, since a duplicated message can arrive any number of times.
  const bounds: ServiceOptions = { limits: { sessionsMax: 1 }, replica: { waitingMax: 1 } };
  const one = appendAppendGet.slice(0, 1);
  const result = exploreOneReplica(bounds, { network: "set", timeoutsMax: 1, first: "AMO1" }, one);
  expect(result.verdicts.find(({ property }) => property === "AMO1")?.verdict).toBe("violated");
});
