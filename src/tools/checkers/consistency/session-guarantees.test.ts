import { describe, expect, it } from "vitest";
import { HistoryError, type Operation } from "../history.ts";
import type { ReadWriteInput } from "./reads-from.ts";
import {
  checkMonotonicReads,
  checkMonotonicWrites,
  checkReadYourWrites,
  checkWritesFollowReads,
} from "./session-guarantees.ts";

type Op = Operation<ReadWriteInput, unknown>;

const replicas = new WeakMap<object, string>();
const replicaOf = ({ input }: Op) => replicas.get(input);

/**
 * Builds a sequential history: `x=1` writes, `x:1` reads, `x:0` reads the initial value, and `@A` names the replica.
 */
const history = (...steps: readonly (readonly [process: number, what: string])[]): Op[] =>
  steps.map(([process, what], at) => {
    const [, key, kind, value, replica] = /^(\w)([=:])(\d+)(?:@(\w))?$/.exec(what) as unknown as string[];
    const times = { process, invokedAt: 10 * at, returnedAt: 10 * at + 5 };
    if (kind === "=") return { ...times, input: { kind: "put" as const, key: key!, value: Number(value) } };
    const input = { kind: "get" as const, key: key! };
    if (replica !== undefined) replicas.set(input, replica);
    return { ...times, input, output: Number(value) };
  });

const known = { initial: 0 };
const byReplica = { initial: 0, replicaOf };

describe("read your writes", () => {
  it("is violated by reading the initial value after a write", () => {
    const stale = history([1, "x=1"], [1, "x:0"]);
    expect(checkReadYourWrites(stale, known)).toEqual({
      verdict: "violated",
      exercised: 1,
      culprit: {
        operations: stale,
        sentence: "get(x) → 0 of process 1 returns a version older than its own put(x, 1) of process 1",
      },
    });
    expect(checkReadYourWrites(history([1, "x=1"], [1, "x:1"]), known)).toEqual({ verdict: "holds", exercised: 1 });
  });

  it("is violated by reading the session's own earlier write", () => {
    expect(checkReadYourWrites(history([1, "x=1"], [1, "x=2"], [1, "x:1"]), known).verdict).toBe("violated");
  });

  it("is violated by another session's value only if the version order makes it older", () => {
    const other = history([2, "x=5"], [1, "x=1"], [1, "x:5"]);
    expect(checkReadYourWrites(other, known).verdict).toBe("holds");
    expect(checkReadYourWrites(other, { ...known, versionOrder: () => [1, 5] }).verdict).toBe("holds");
    expect(checkReadYourWrites(other, { ...known, versionOrder: () => [5, 1] }).verdict).toBe("violated");
  });

  it("holds if last-writer-wins orders the session's later write first", () => {
    const lost = history([1, "x=1"], [1, "x=2"], [1, "x:1"]);
    const skewed = { ...known, versionOrder: () => [2, 1] };
    expect(checkReadYourWrites(lost, skewed).verdict).toBe("holds");
    expect(checkMonotonicWrites(lost, skewed).verdict).toBe("violated");
  });

  it("ignores indeterminate writes and reads without a result", () => {
    const [write, read] = history([1, "x=1"], [1, "x:0"]) as [Op, Op];
    const { returnedAt: _, ...open } = write;
    expect(checkReadYourWrites([open, read], known).verdict).toBe("unknown");
    const { output: __, ...unread } = read;
    expect(checkReadYourWrites([write, unread], known).verdict).toBe("unknown");
  });

  it("is unknown when no session reads what it wrote", () => {
    expect(checkReadYourWrites(history([1, "x=1"], [2, "x:0"], [1, "y:0"]), known)).toEqual({
      verdict: "unknown",
      exercised: 0,
      reason: "never exercised: no session reads a key that it wrote",
    });
  });
});

describe("monotonic reads", () => {
  it("are violated by going back to the initial value", () => {
    const result = checkMonotonicReads(history([1, "x=1"], [2, "x:1"], [2, "x:0"]), known);
    expect(result).toMatchObject({
      verdict: "violated",
      culprit: { sentence: "get(x) → 0 of process 2 comes after get(x) → 1 of process 2 but returns an older version" },
    });
  });

  it("are violated if a session reads 1, 2 and 1 again, or reads one writer's values in reverse", () => {
    const writes = [
      [1, "x=1"],
      [3, "x=2"],
    ] as const;
    expect(checkMonotonicReads(history(...writes, [2, "x:1"], [2, "x:2"], [2, "x:1"]), known).verdict).toBe("violated");
    expect(checkMonotonicReads(history(...writes, [2, "x:2"], [2, "x:1"]), known).verdict).toBe("holds");
    const oneWriter = history([1, "x=1"], [1, "x=2"], [2, "x:2"], [2, "x:1"]);
    expect(checkMonotonicReads(oneWriter, known).verdict).toBe("violated");
  });

  it("are checked per session and per key", () => {
    const apart = history([1, "x=1"], [2, "x:1"], [3, "x:0"], [3, "x:1"], [2, "y:0"], [2, "x:1"]);
    expect(checkMonotonicReads(apart, known)).toEqual({ verdict: "holds", exercised: 2 });
  });
});

describe("monotonic writes", () => {
  it("are violated if a replica has the second write without the first", () => {
    const result = checkMonotonicWrites(history([1, "x=1"], [1, "y=2"], [2, "y:2@A"], [3, "x:0@A"]), byReplica);
    expect(result).toMatchObject({
      verdict: "violated",
      culprit: {
        sentence:
          "monotonic writes: the replica showed put(y, 2) of process 1 in get(y) → 2 of process 2, so it has put(x, 1) " +
          "of process 1 too; yet get(x) → 0 of process 3 returns an older version",
      },
    });
  });

  it("are violated if a replica applies writes in the wrong order", () => {
    const wrong = history([1, "x=1"], [1, "x=2"], [2, "x:2@A"], [2, "x:1@A"]);
    expect(checkMonotonicWrites(wrong, byReplica).verdict).toBe("violated");
  });

  it("are not violated by reads from different replicas", () => {
    const hops = history([1, "x=1"], [1, "x=2"], [2, "x:2@A"], [2, "x:1@B"]);
    expect(checkMonotonicWrites(hops, byReplica).verdict).toBe("unknown");
    expect(checkMonotonicReads(hops, known).verdict).toBe("violated");
    const lags = history([1, "x=1"], [1, "y=2"], [2, "y:2@A"], [2, "x:0@B"], [2, "x:1@A"]);
    expect(checkMonotonicWrites(lags, byReplica)).toMatchObject({ verdict: "holds" });
  });

  it("are not violated by overlapping reads", () => {
    const [a, b, first, second] = history([1, "x=1"], [1, "y=2"], [2, "y:2@A"], [3, "x:0@A"]) as [Op, Op, Op, Op];
    expect(checkMonotonicWrites([a, b, { ...first, returnedAt: 100 }, second], byReplica).verdict).toBe("unknown");
  });

  it("are unknown without replicas or a version order", () => {
    expect(checkMonotonicWrites(history([1, "x=1"], [1, "x=2"], [2, "x:2"], [2, "x:1"]), known)).toMatchObject({
      verdict: "unknown",
      reason: expect.stringContaining("the replica of each read"),
    });
  });
});

describe("writes follow reads", () => {
  const answerWithoutQuestion = history([1, "x=1"], [2, "x:1@A"], [2, "y=2"], [3, "y:2@B"], [3, "x:0@B"]);

  it("is violated if a replica has a reply without the original message", () => {
    expect(checkWritesFollowReads(answerWithoutQuestion, byReplica)).toMatchObject({
      verdict: "violated",
      culprit: { operations: [0, 2, 3, 4].map((at) => answerWithoutQuestion[at]) },
    });
    expect(checkMonotonicWrites(answerWithoutQuestion, byReplica).verdict).toBe("unknown");
  });

  it("follows dependencies through several sessions", () => {
    const chain = history([1, "x=1"], [2, "x:1@A"], [2, "y=2"], [3, "y:2@A"], [3, "z=3"], [4, "z:3@B"], [4, "x:0@B"]);
    expect(checkWritesFollowReads(chain, byReplica).verdict).toBe("violated");
  });

  it("is violated if a replica goes back from a write to the version that its writer had read", () => {
    const same = history([1, "x=1"], [2, "x:1@A"], [2, "x=2"], [3, "x:2@B"], [3, "x:1@B"]);
    expect(checkWritesFollowReads(same, byReplica).verdict).toBe("violated");
    const right = history([1, "x=1"], [2, "x:1@A"], [2, "x=2"], [3, "x:1@B"], [3, "x:2@B"]);
    expect(checkWritesFollowReads(right, byReplica).verdict).toBe("holds");
  });

  it("is violated if the version order puts a write before the version that its writer had read", () => {
    const same = history([1, "x=1"], [2, "x:1"], [2, "x=2"]);
    expect(checkWritesFollowReads(same, { ...known, versionOrder: () => [2, 1] }).verdict).toBe("violated");
    expect(checkWritesFollowReads(same, { ...known, versionOrder: () => [1, 2] })).toEqual({
      verdict: "holds",
      exercised: 1,
    });
  });
});

describe("ambiguous histories", () => {
  it("throw if a value is written twice to a key or equals the initial value", () => {
    expect(() => checkMonotonicReads(history([1, "x=1"], [2, "x=1"]), known)).toThrow(HistoryError);
    expect(() => checkMonotonicReads(history([1, "x=0"]), known)).toThrow("0 is the initial value");
    expect(checkMonotonicReads(history([1, "x=1"], [2, "y=1"], [1, "x:1"], [1, "x:1"]), known).verdict).toBe("holds");
  });

  it("are unknown if a read returns a value that was never written", () => {
    expect(checkReadYourWrites(history([1, "x=1"], [1, "x:7"]), known)).toMatchObject({
      verdict: "unknown",
      reason: expect.stringContaining("returns a value that was never written"),
    });
  });
});
