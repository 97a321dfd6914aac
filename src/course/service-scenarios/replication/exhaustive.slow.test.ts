import { describe, expect, it } from "vitest";
import { exploreOneReplica } from "../../../service/replication/test-support/one-replica.ts";
import type { ExploreOptions } from "../../../tools/explorer/index.ts";
import type { Call } from "../../../tools/simulator/index.ts";

describe("append, append, get under every order of delays, losses and retries", () => {
  const once: ExploreOptions = { network: "multiset", lossesMax: 1, timeoutsMax: 2 };

  it("append, append, get is linearizable in every order of retries if replicas cache their answers", () => {
    const result = exploreOneReplica({}, once);
    // The search was exhaustive.
    expect(result.cut).toBe(null);
    expect(result.distinct).toBeGreaterThan(1_000);
    expect(result.verdicts.map(({ property, verdict }) => [property, verdict])).toEqual([
      ["LIN", "holds"],
      ["AMO1", "holds"],
    ]);
  });

  it("append, append, get is not linearizable if replicas do not cache their answers", () => {
    const result = exploreOneReplica({ rules: { remembers: () => false } }, once);
    expect(result.verdicts.map(({ property, verdict }) => [property, verdict])).toEqual([
      ["LIN", "violated"],
      ["AMO1", "violated"],
    ]);
  });
});

describe("pipelined commands that move to a new session", () => {
  it("if their session expires, pipelined commands are still applied at most once and report correct outcomes", () => {
    const calls: readonly Call[] = ["x", "y", "z"].map((more, at) => ({ request: "execute", args: [at + 1, more] }));
    const result = exploreOneReplica(
      { limits: { expiryMs: 1, commandsMax: 2 }, replica: { passMs: 10, countMs: 10 } },
      { network: "multiset", timeoutsMax: 1 },
      calls,
    );
    expect(result.cut).toBe(null);
    expect(result.verdicts.map(({ property, verdict }) => [property, verdict])).toEqual([
      ["AMO1", "holds"],
      ["OUT1", "holds"],
    ]);
  });
});
