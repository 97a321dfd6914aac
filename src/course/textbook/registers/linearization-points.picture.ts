/* The practice in which the student places linearization points. */
import { checkLinearizability, specifications } from "../../../tools/checkers/index.ts";
import { allArrive, arrives, calls, type Move, summary } from "../../../tools/lesson-engine/index.ts";
import type { PointOrder, PointsDrill, Practice } from "../../../tools/lesson-engine/practice.ts";
import type { Snapshot } from "../../../tools/simulator/index.ts";
import { isAck, isQuery, isReport, isStore } from "./register.picture.ts";
import {
  linearizationPoints,
  operationCell,
  operationsOf,
  type RegisterOperation,
  toneOfValue,
} from "./register.views.ts";

/** The people at the three processes. */
export const people: readonly string[] = ["Alice", "Bob", "Carol"];

const alice = "writer";
const bob = "p1";
const carol = "p2";
const initial = "park";

const writes = (value: string): readonly Move[] => [calls(alice, "write", value), arrives(alice, alice, isStore)];
const writeReturns = [allArrive({ to: [bob, carol], message: isStore }), allArrive({ message: isAck })];
const reads = (reader: string): Move => calls(reader, "read");
const asks = (reader: string, other: string): Move =>
  allArrive({ from: reader, to: [reader, other], message: isQuery });
const returns = (reader: string): Move => allArrive({ to: reader, message: isReport });

/** Runs of a register without write-back. The last one is not linearizable. */
const runs: readonly (readonly (Move | readonly Move[])[])[] = [
  [
    reads(carol),
    writes("cafe"),
    reads(bob),
    asks(bob, carol),
    asks(carol, alice),
    returns(carol),
    writeReturns,
    returns(bob),
  ],
  [
    [reads(bob), asks(bob, carol), ...writes("cafe"), reads(carol), ...writeReturns],
    [...writes("zoo"), asks(carol, alice), returns(carol), returns(bob), ...writeReturns],
  ],
  [
    [...writes("cafe"), reads(carol), reads(bob), asks(carol, alice), asks(bob, carol), returns(carol)],
    [returns(bob), reads(bob), asks(bob, carol), returns(bob), ...writeReturns],
  ],
];

const ordersOf = (bars: readonly number[]): readonly (readonly number[])[] =>
  bars.length === 0
    ? [[]]
    : bars.flatMap((first) => ordersOf(bars.filter((bar) => bar !== first)).map((rest) => [first, ...rest]));

/** Each operation shrinks to its point, so the checker has only this one order to test. */
const judged = (
  order: readonly number[],
  operations: readonly RegisterOperation[],
  { events }: Snapshot,
): PointOrder => {
  const history = order.map((bar, at) => ({ ...operations[bar]!, invokedAt: at, returnedAt: at }));
  const values: (string | null)[] = [initial];
  for (const { input } of history) values.push(input.kind === "write" ? input.value : values.at(-1)!);
  return {
    order,
    fits: checkLinearizability(history, specifications.register<string | null>(initial)).verdict === "holds",
    wrong: history.flatMap(({ input, output, node }, at) =>
      input.kind === "read" && output !== values[at]
        ? { bar: order[at]!, why: `${people[node]} reads ${output}, but the value at that dot is ${values[at]}.` }
        : [],
    ),
    values: values.map((value) => ({ text: `${value}`, tone: toneOfValue(value, events) })),
  };
};

const drill = (snapshot: Snapshot): PointsDrill => {
  const all = operationsOf(snapshot);
  // The first write only sets the initial value.
  const operations = all.slice(1);
  const points = linearizationPoints(all);
  const startAt = operations[0]!.invokedAt;
  const isLinearizable = points.size > 0;
  return {
    kind: "points",
    bars: operations.map((one) => {
      const { input, output } = one;
      const from = one.invokedAt - startAt;
      const to = one.returnedAt! - startAt;
      return {
        ...operationCell(one, snapshot),
        text: input.kind === "write" ? `writes ${input.value}` : `reads ${output ?? "nothing"}`,
        isRead: input.kind === "read",
        lane: one.node,
        from,
        to,
      };
    }),
    orders: ordersOf([...operations.keys()]).map((order) => judged(order, operations, snapshot)),
    solution: isLinearizable ? operations.map((one) => points.get(one)! - startAt) : undefined,
    moral: isLinearizable
      ? "Each read returns the latest write before its dot, so this run is linearizable. A slow read may return an old value, because its dot can lie early in its bar."
      : "No dots fit, so this run is not linearizable. One read returned the new value before another began, and that later read got the old value.",
  };
};

export const pointsPractice: Practice = {
  moves: (seed) => [
    summary(`the stored place is “${initial}”`, calls(alice, "write", initial), allArrive(), allArrive()),
    ...runs.at((seed - 1) % runs.length)!.flat(),
  ],
  drill,
};
