import { describe, expect, it } from "vitest";
import { exploreOneReplica } from "../../../service/replication/test-support/one-replica.ts";
import { type ExploreOptions, explore } from "../../../tools/explorer/index.ts";
import { type Call, prepare } from "../../../tools/simulator/index.ts";
import { counterMachine } from "./counter.ts";
import { replicate } from "./replicate.ts";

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

it("the explorer follows a scenario of `replicate` through the leader's epoch to the first command", () => {
  const apply = (): never => {
    throw Object.assign(new Error("Date is not for protocols"), { code: "FORBIDDEN_GLOBAL" });
  };
  const scenario = replicate({ ...counterMachine, apply }).scenario({
    id: "test/explored",
    title: "Explored",
    calls: () => ({ kind: "execute", command: { by: 1, author: 1, number: 1 } }),
    replicas: 1,
    clients: 1,
    callsEach: 1,
  });
  const bounds = { crashesMax: 0, lossesMax: 0, duplicatesMax: 0, timeoutsMax: 1 };
  const { verdicts } = explore(prepare(scenario), {
    ...bounds,
    network: "ordered",
    sync: "at once",
    first: "protocol",
  });
  expect(verdicts).toContainEqual(expect.objectContaining({ property: "protocol", verdict: "violated" }));
});
