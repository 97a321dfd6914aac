import { expect, it } from "vitest";
import { drawing } from "../../../../test/support/drawing.ts";
import { firstSeed } from "../../../../test/support/scale.ts";
import { CallTable } from "./call-table.ts";

it("each call can be taken exactly once by its number, with thousands pending and in any order", () => {
  const draw = drawing(firstSeed + 10);
  const table = new CallTable<string>();
  const open = new Map<number, string>();
  let last = 0;
  for (let round = 0; round < 16_000; round++) {
    // Keep enough calls pending that their slots collide.
    if (draw(12_000) > open.size) {
      const number = ++last;
      table.set(number, `call ${number}`);
      open.set(number, `call ${number}`);
    } else {
      const numbers = [...open.keys()];
      const number = numbers[draw(numbers.length)]!;
      expect(table.take(number)).toBe(open.get(number));
      expect(table.take(number)).toBeUndefined();
      open.delete(number);
    }
  }
  expect(open.size).toBeGreaterThan(4_096);
  expect(table.take(last + 1)).toBeUndefined();
  expect(table.takeAll().sort()).toEqual([...open.values()].sort());
  for (const number of open.keys()) expect(table.take(number)).toBeUndefined();
});
