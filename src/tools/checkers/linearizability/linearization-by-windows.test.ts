import { describe, expect, it } from "vitest";
import { Deadline } from "../deadline.ts";
import { endpointOrder } from "../endpoint-order.ts";
import type { Operation } from "../history.ts";
import type { SetInput, SetOutput } from "../specifications/collection-operations.ts";
import { set } from "../specifications/set.ts";
import { seededRandom } from "../test-support/random-histories.ts";
import { linearizeByWindows } from "./linearization-by-windows.ts";
import { isLinearization } from "./monitors/monitor.ts";

type SetOperation = Operation<SetInput<number>, SetOutput<number>>;

/** A linearizable history of a set with five clients. About 1% of its operations are indeterminate. */
const atomicSet = (seed: number, count: number): SetOperation[] => {
  const draw = seededRandom(seed);
  const members = new Set<number>();
  const free = [0, 0, 0, 0, 0];
  const made: SetOperation[] = [];
  for (let time = 1; made.length < count; time++) {
    const process = draw(free.length);
    if (free[process]! >= time) continue;
    const kind = draw(3) === 0 ? "read" : members.size > 8 || draw(2) === 0 ? "remove" : "add";
    const value = kind === "add" ? time : [...members][draw(members.size || 1)];
    if (value === undefined) continue;
    const input: SetInput<number> = kind === "read" ? { kind } : { kind, value };
    const output = kind === "read" ? [...members] : kind === "add" ? true : members.has(value);
    if (kind === "add") members.add(value);
    if (kind === "remove") members.delete(value);
    const invokedAt = Math.max(free[process]! + 0.5, time - draw(10));
    free[process] = time + draw(10);
    const response = draw(100) === 0 ? {} : { output, returnedAt: free[process]! };
    made.push({ process, input, invokedAt, ...response });
  }
  return made;
};

const windowed = (history: readonly SetOperation[]): boolean => {
  const order = endpointOrder(history);
  const { operations, invoked, returned } = order;
  const found = linearizeByWindows(order, set<number>(), [...operations.keys()], new Deadline()).order;
  if (found === undefined) return false;
  const observed = {
    inputs: operations.map(({ input }) => input),
    outputs: operations.map(({ output }) => output),
    invoked,
    returned,
  };
  expect(isLinearization(observed, found, set<number>().monitor!.replay())).toBe(true);
  return true;
};

describe("linearizeByWindows", () => {
  it("linearizes a history that spans several windows", () => {
    for (const seed of [1, 2, 3]) expect(windowed(atomicSet(seed, 5_000)), `seed ${seed}`).toBe(true);
  });

  it("finds no order if the last read is illegal", () => {
    const history = atomicSet(1, 2_500);
    const now = Math.max(...history.map(({ returnedAt = 0 }) => returnedAt)) + 1;
    const wrong: SetOperation = {
      process: 9,
      input: { kind: "read" },
      invokedAt: now,
      returnedAt: now + 1,
      output: [-1],
    };
    expect(windowed([...history, wrong])).toBe(false);
  });
});
