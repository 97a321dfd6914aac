import { expect, it } from "vitest";
import { SteppedReplica } from "../../../../test/support/stepped-replica.ts";
import { type StoreQuery, storeMachine } from "../../store/index.ts";
import { answerBytesMax } from "../apply/work.ts";
import type { StateMachine } from "../state-machine.ts";
import { wrappedMachine } from "../wrapped-machine.ts";

const large = new Uint8Array(300_000);
const times = <T>(count: number, item: T): T[] => new Array<T>(count).fill(item);
const watch = (key: string): StoreQuery => ({ kind: "changes", keys: { key }, after: 1 });

const store = (machine = storeMachine()) => {
  const replica = new SteppedReplica(machine);
  replica.request("operate", 1, { kind: "enable", feature: "coordination" });
  return replica;
};

it.each([
  ["gets", { key: "large", asArrays: true }],
  ["watches", watch("large")],
])("a hundred %s of a large value are spread over many steps, and do not delay another client", (kind, query) => {
  const replica = store();
  if (kind === "watches") replica.query(2, times(100, query));
  replica.execute(1, [{ kind: "put", key: "large", value: large }]);
  if (kind === "gets") replica.query(2, times(100, query));
  replica.query(3, [{ key: "other" }]);
  replica.fire();
  expect(replica.resultsOf(3)).toHaveLength(1);
  expect(replica.resultsOf(2).length).toBeLessThan(10);
  while (replica.fire() > 0);
  expect(replica.resultsOf(2)).toHaveLength(100);
});

it("a change is tested only against the watches of its key", () => {
  const machine = storeMachine();
  let tests = 0;
  const polling: NonNullable<typeof machine.polling> = {
    ...machine.polling!,
    changesSince(state, position) {
      const changes = machine.polling!.changesSince(state, position);
      return { ...changes, concern: (query) => ++tests > 0 && changes.concern(query) };
    },
  };
  const replica = store(wrappedMachine(machine, { polling }));
  const keys = Array.from({ length: 200 }, (_, at) => `${at}`);
  replica.query(2, keys.map(watch));
  for (const key of keys) replica.execute(1, [{ kind: "put", key, value: "" }]);
  expect([tests, replica.resultsOf(2).length]).toEqual([200, 200]);
});

it("a client that holds 100,000 watches neither crashes the replica nor starves other clients", () => {
  const replica = store();
  replica.query(2, times(100_000, watch("a")));
  while (replica.fire() > 0);
  for (const client of [2, 3]) replica.query(client, [{ key: "a" }]);
  expect(replica.repliesTo(2).at(-1)).toMatchObject({ why: "overloaded" });
  expect(replica.resultsOf(3)).toHaveLength(1);
});

it("a client with thousands of watches is told to poll less often, and other clients are not", () => {
  const replica = store();
  replica.query(2, times(6_000, watch("a")));
  replica.query(3, [watch("a")]);
  while (replica.fire() > 0);
  expect([2, 3].map((client) => replica.repliesTo(client).at(-1))).toMatchObject([
    { holdMs: 4_000 },
    { holdMs: 1_000 },
  ]);
});

const zeros: StateMachine<object, number, Uint8Array, number, Uint8Array> = {
  name: "zeros",
  version: 1,
  init: () => ({}),
  apply: (_state, length) => new Uint8Array(length),
  query: (_state, length) => new Uint8Array(length),
};

it("queries of a custom state machine are limited to a few per step, since their cost is unknown", () => {
  const replica = new SteppedReplica(zeros);
  replica.query(2, times(100, 0));
  expect(replica.resultsOf(2)).toHaveLength(16);
});

it("a result above answerBytesMax is rejected at once", () => {
  const replica = new SteppedReplica(zeros);
  replica.query(2, [answerBytesMax + 1]);
  expect(replica.repliesTo(2).map((reply) => reply.kind === "queries refused" && reply.why)).toEqual(["too large"]);
});
