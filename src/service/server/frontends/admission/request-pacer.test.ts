import { expect, it } from "vitest";
import { RequestPacer } from "./request-pacer.ts";

async function* numbers(count: number): AsyncGenerator<number> {
  for (let at = 0; at < count; at++) yield at;
}

it("passes on at most 500 requests in a turn, and lets a short stream through beside floods", async () => {
  const pacer = new RequestPacer();
  const perIteration = [0];
  const nextIteration = (): void => {
    perIteration.push(0);
    immediate = setImmediate(nextIteration);
  };
  let immediate = setImmediate(nextIteration);
  const read = async (count: number): Promise<number> => {
    let expected = 0;
    for await (const at of pacer.pace({ connection: {}, onEnd: () => () => undefined }, numbers(count))) {
      expect(at).toBe(expected++);
      perIteration[perIteration.length - 1]!++;
    }
    return perIteration.length;
  };
  const floods = Promise.all([read(3_000), read(3_000)]);
  await new Promise(setImmediate);
  expect(await read(1)).toBeLessThan(5);
  await floods;
  clearImmediate(immediate);
  expect(Math.max(...perIteration)).toBeLessThanOrEqual(500);
  expect(perIteration.reduce((sum, count) => sum + count)).toBe(6_001);
});

it("forgets the waiting work of a call that ends", async () => {
  const pacer = new RequestPacer();
  const ends = new Set<() => void>();
  const onEnd = (action: () => void) => {
    ends.add(action);
    return () => ends.delete(action);
  };
  const turns = Array.from({ length: 3 }, () => pacer.awaitTurn({ connection: pacer, onEnd }, 500));
  for (const end of ends) end();
  expect([await Promise.all(turns), ends.size]).toEqual([[true, false, false], 0]);
});
