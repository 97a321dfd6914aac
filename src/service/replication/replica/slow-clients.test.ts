import { describe, expect, it } from "vitest";
import { SteppedReplica } from "../../../../test/support/stepped-replica.ts";
import { keyValueMachine } from "../../store/kv/key-value-machine.ts";

/** A replica with 40 keys that are answered in parts of 10. */
const replica = () => {
  const stepped = new SteppedReplica(keyValueMachine({ partEntriesMax: 10 }));
  stepped.execute(
    1,
    Array.from({ length: 40 }, (_, at) => ({ kind: "put", key: `${10 + at}`, value: "" })),
  );
  return {
    ask: stepped.request.bind(stepped),
    fire: () => stepped.fire(),
    list: (client: number) => stepped.query(client, [{ key: "1", end: "\0" }]),
    partsOf: (client: number) => stepped.repliesTo(client).map((reply) => reply.kind === "part" && reply.number),
  };
};

it("a query that is sent again replaces its unfinished answer", () => {
  const { fire, list, partsOf } = replica();
  list(2);
  fire();
  list(2);
  while (fire() > 0);
  expect(partsOf(2)).toEqual([0, 1, 0, 1, 2, 3]);
});

describe("clients that read more slowly than they are answered", () => {
  it("slow readers get no further part until they catch up, and do not delay other clients", () => {
    const { ask, fire, list, partsOf } = replica();
    list(2);
    list(3);
    expect([partsOf(2), partsOf(3)]).toEqual([[0], [0]]);
    ask("keepsUp", 2, false);
    while (fire() > 0);
    expect([partsOf(2), partsOf(3)]).toEqual([[0], [0, 1, 2, 3]]);
    ask("keepsUp", 2, true);
    while (fire() > 0);
    expect(partsOf(2)).toEqual([0, 1, 2, 3]);
  });

  it("slow readers leave no timer or answer behind when they disconnect", () => {
    const { ask, fire, list, partsOf } = replica();
    list(2);
    ask("keepsUp", 2, false);
    fire();
    ask("left", 2);
    ask("keepsUp", 2, true);
    expect([fire(), partsOf(2)]).toEqual([0, [0]]);
  });
});
