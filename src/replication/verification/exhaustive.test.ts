import { describe, expect, it } from "vitest";
import type { ExploreOptions } from "../../explore/index.ts";
import type { Call } from "../../simulate/index.ts";
import { exhausted } from "../test-support/one-replica.ts";

describe("append, append, get, in every order of what is late, lost and sent again", () => {
  const once: ExploreOptions = { network: "multiset", lossesMax: 1, timeoutsMax: 2 };

  it("is linearizable where replicas remember what they applied", () => {
    const result = exhausted({}, once);
    // Nothing was left out: these are all states that there are.
    expect(result.cut).toBe(null);
    expect(result.distinct).toBeGreaterThan(1_000);
    expect(result.verdicts.map(({ property, verdict }) => [property, verdict])).toEqual([
      ["LIN", "holds"],
      ["AMO1", "holds"],
    ]);
  });

  it("is not where they do not", () => {
    const result = exhausted({ rules: { remembers: () => false } }, once);
    expect(result.verdicts.map(({ property, verdict }) => [property, verdict])).toEqual([
      ["LIN", "violated"],
      ["AMO1", "violated"],
    ]);
  });
});

describe("commands that a client makes before it hears the end of those before, and that move to a new session", () => {
  it("are told truly, in whatever order they arrive: a number is done only when its command is", () => {
    const calls: readonly Call[] = ["x", "y", "z"].map((more, at) => ({ request: "execute", args: [at + 1, more] }));
    const result = exhausted(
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
