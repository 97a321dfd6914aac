import { expect, it } from "vitest";
import { SteppedReplica } from "../../test/support/stepped-replica.ts";
import { answerBytesMax } from "./work.ts";

const heavy = 5_000_000;

/** A replica that answers each command with that many bytes. */
const replicaOfZeros = () =>
  new SteppedReplica(
    {
      name: "zeros",
      version: 1,
      init: () => ({}),
      apply: (_state, length: number) => new Uint8Array(length),
      query: () => null,
    },
    { replica: { epochs: "always" } },
  );

it("expensive commands delay only their own session, and keep its order", () => {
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

it("an answer that no connection could carry fails at once", () => {
  expect(replicaOfZeros().execute(1, [answerBytesMax + 1])).toEqual(["machine failed"]);
});
