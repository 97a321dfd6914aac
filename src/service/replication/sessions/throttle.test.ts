import { expect, it } from "vitest";
import { SteppedReplica } from "../../../../test/support/stepped-replica.ts";
import { storeMachine } from "../../store/index.ts";
import { answerBytesMax } from "../apply/work.ts";

const heavy = 5_000_000;

/** A replica whose commands are numbers: the size of the answer in bytes. The command 0 is a keep-alive. */
const replicaOfZeros = () =>
  new SteppedReplica({
    name: "zeros",
    version: 1,
    init: () => ({}),
    apply: (_state, length: number) => new Uint8Array(length),
    isKeepAlive: (length) => length === 0,
    query: () => null,
  });

it("an expensive command delays only its own session, whose commands stay in order", () => {
  const replica = replicaOfZeros();
  expect(replica.execute(1, [heavy, 1, 2])).toEqual(["answer", "overloaded", "overloaded"]);
  expect(replica.execute(2, [1])).toEqual(["answer"]);
  replica.fire(100);
  expect(replica.execute(1, [3], 3, 1)).toEqual(["overloaded"]);
  expect(replica.execute(1, [1, 2, 3], 1)).toEqual(["answer", "answer", "answer"]);
});

it("a deferred command that was cancelled does not block its session", () => {
  const replica = replicaOfZeros();
  replica.execute(1, [heavy, 1, 2]);
  replica.fire(100);
  expect(replica.execute(1, [2], 2)).toEqual(["answer"]);
});

it("an answer above answerBytesMax fails at once", () => {
  expect(replicaOfZeros().execute(1, [answerBytesMax + 1])).toEqual(["machine failed"]);
});

it("a throttled session can still grant and renew leases, but must wait to revoke one", () => {
  const replica = new SteppedReplica(storeMachine());
  replica.request("operate", 1, { kind: "enable", feature: "coordination" });
  replica.execute(1, [{ kind: "put", key: "a", value: new Uint8Array(1_500_000) }]);
  const get = { kind: "range", key: "a", asArrays: true } as const;
  const ends = replica.execute(1, [
    get,
    get,
    get,
    get,
    { kind: "grant", ttlMs: 500 },
    { kind: "renew", lease: 1 },
    { kind: "revoke", lease: 1 },
  ]);
  expect(ends.slice(3)).toEqual(["overloaded", "answer", "answer", "overloaded"]);
});

it("a keep-alive may overtake a deferred command, but other commands may not", () => {
  const replica = replicaOfZeros();
  expect(replica.execute(1, [heavy, 1, 0])).toEqual(["answer", "overloaded", "answer"]);
  replica.fire(100);
  expect(replica.execute(1, [3], 3, 1)).toEqual(["overloaded"]);
  expect(replica.execute(1, [1, 0, 3], 1)).toEqual(["answer", "answer", "answer"]);
});

it.each([
  [0, 1_024, true],
  [0, 1_000, false],
  [1, 1_024, false],
])(
  "a throttled session gets a higher rate only if its full window blocks keep-alives (command %i, then %i commands)",
  (first, count, isRaised) => {
    const replica = replicaOfZeros();
    const commands = new Array<number>(count).fill(10_000);
    replica.execute(1, [first]);
    expect(replica.execute(1, commands).at(-1)).toBe("overloaded");
    replica.fire(100);
    expect(replica.execute(1, commands, 1).at(-1)).toBe(isRaised ? "answer" : "overloaded");
  },
);
