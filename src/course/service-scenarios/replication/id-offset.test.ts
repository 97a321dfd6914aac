import { expect, it } from "vitest";
import { scatteredIdOffset } from "../../../service/replication/replica/epochs.ts";
import type { StateMachine } from "../../../service/replication/state-machine.ts";
import { idOffsetMin } from "../../../service/replication/timeline.ts";
import { prepare, runOnce, searchedSource } from "../../../tools/simulator/index.ts";
import { replicate } from "./replicate.ts";

const runOf = <State, Answer>(machine: StateMachine<State, string, Answer, null, number>, seed: number) => {
  const scenario = replicate(machine).scenario({
    id: "test/orders",
    title: "Orders",
    calls: () => ({ kind: "execute", command: "tea" }),
  });
  return runOnce(prepare(scenario), searchedSource(seed));
};

it("the simulator finds that a state machine uses an id with its offset as an index of an array", () => {
  const orders: StateMachine<{ next: number; orders: string[] }, string, string, null, number> = {
    name: "orders",
    version: 1,
    init: () => ({ next: 0, orders: [] }),
    apply(s, item, turn) {
      s.orders[(turn.idOffset ?? 0) + s.next++] = item;
      return "done";
    },
    query: (s) => s.orders.length,
  };
  expect(runOf(orders, 1).violations).toMatchObject([{ clause: expect.stringContaining("is not plain data") }]);
});

const tickets: StateMachine<{ next: number }, string, number, null, number> = {
  name: "tickets",
  version: 1,
  init: () => ({ next: 0 }),
  apply: (s, _item, turn) => (turn.idOffset ?? 0) + s.next++,
  query: (s) => s.next,
};

it("a state machine that answers with ids is linearizable, although its offset changes with the leader", () => {
  const hasSeveralOffsets = (seed: number): boolean => {
    const offsets = new Set<number | undefined>();
    const apply: typeof tickets.apply = (s, item, turn) => {
      if (turn.index > 0) offsets.add(turn.idOffset);
      return tickets.apply(s, item, turn);
    };
    expect(runOf({ ...tickets, apply }, seed).violations).toEqual([]);
    expect([...offsets].every((offset) => offset! >= idOffsetMin)).toBe(true);
    return offsets.size > 1;
  };
  expect(Array.from({ length: 100 }, (_, at) => at + 1).some(hasSeveralOffsets)).toBe(true);
});

it("the offset falls at the first changes of leader, and rises at a later one", () => {
  const falls = [1, 2, 3].map((term) => scatteredIdOffset(term + 1) < scatteredIdOffset(term));
  expect(falls).toEqual([true, true, false]);
});
