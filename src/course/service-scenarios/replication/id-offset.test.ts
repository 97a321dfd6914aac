import { expect, it } from "vitest";
import type { StateMachine } from "../../../service/replication/state-machine.ts";
import { idOffsetMin } from "../../../service/replication/timeline.ts";
import { checkLinearizability, HistoryBuilder } from "../../../tools/checkers/index.ts";
import { prepare, runOnce, searchedSource } from "../../../tools/simulator/index.ts";
import { type MachineInput, specificationAcrossEpochs } from "./machine-specification.ts";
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

it.each([
  [[100, 101, 302], "holds"],
  [[200, 101], "violated"],
  [[100, 200], "violated"],
  [[400], "violated"],
])("ids must have the offsets of the epochs in their order: %j %s", (ids, verdict) => {
  const builder = new HistoryBuilder<MachineInput<string, null>, number>();
  for (const [at, id] of ids.entries()) {
    builder.invoke(0, { kind: "execute", command: "tea" }, 2 * at);
    builder.complete(0, id, 2 * at + 1);
  }
  const specification = specificationAcrossEpochs(tickets, [100, 200, 300]);
  expect(checkLinearizability(builder.history(), specification).verdict).toBe(verdict);
});
