import { expect, it } from "vitest";
import { signSymbolically } from "../adversary.ts";
import { Dice } from "./dice.ts";
import { Knowledge } from "./knowledge.ts";
import { nearMisses, type Sweep } from "./near-misses.ts";

const traitor = 3;
const orderOf = (sequence: number) => signSymbolically(traitor, { view: 2, sequence });
const startOf = (sequences: readonly number[], view = 2) => ({
  kind: "start",
  start: signSymbolically(traitor, { view, orders: sequences.map(orderOf) }),
});

const liesOf = (message: unknown, sweep: Sweep, seed: number): readonly unknown[] =>
  nearMisses(message, sweep, { dice: new Dice(seed), knowledge: new Knowledge([traitor]), n: 4, spares: () => false });

it.each([1, 2, 3])("a sweep of lists drops and repeats items, and signs the message again (seed %i)", (seed) => {
  expect(liesOf(startOf([1, 2, 3]), "lists", seed)).toEqual(
    [[1, 2], [2, 3], [1, 2, 1], [], [1, 2, 3, 1]].map((one) => startOf(one)),
  );
  expect(liesOf(startOf([1]), "lists", seed)).toEqual([startOf([]), startOf([1, 1])]);
  expect(liesOf(startOf([]), "lists", seed)).toEqual([]);
});

it.each([1, 2, 3])("a sweep of values changes each number of a message once (seed %i)", (seed) => {
  const message = { kind: "vote", view: 500, sequence: 700 };
  const lies = liesOf(message, "values", seed) as readonly (typeof message)[];
  expect(lies.map(({ view, sequence }) => [view !== 500, sequence !== 700])).toEqual([
    [true, false],
    [false, true],
  ]);
});
