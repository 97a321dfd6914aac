import { expect, it } from "vitest";
import type { Loose } from "../../../../test/support/loose.ts";
import { firstSeed } from "../../../../test/support/scale.ts";
import { hashWord } from "../../../model/index.ts";
import { viewOf } from "./state-view.ts";
import { DecidedState, restored } from "./test-support/decided-state.ts";

type Draw = (count: number) => number;

const drawFrom = (seed: number): Draw => {
  let word = seed;
  return (count) => {
    word = hashWord(word, word >>> 13);
    return (word >>> 0) % count;
  };
};

const isContainer = (value: unknown): value is Loose => typeof value === "object" && value !== null;

/** Content, order and sharing as text. It reads a draft as built-in functions do, without its methods. */
const textOf = (root: unknown): string => {
  const numbers = new Map<object, number>();
  const text = (value: Loose): string => {
    if (!isContainer(value)) return Object.is(value, -0) ? "-0" : `${typeof value} ${value}`;
    if (numbers.has(value)) return `#${numbers.get(value)}`;
    numbers.set(value, numbers.size);
    if (value instanceof Uint8Array) return `bytes ${value}`;
    if (value instanceof Set) return `set(${[...Set.prototype.values.call(value)].map(text)})`;
    if (value instanceof Map) return `map(${[...Map.prototype.entries.call(value)].flatMap((pair) => pair.map(text))})`;
    if (Array.isArray(value)) return `[${value.map(text)}]`;
    return `${Object.getPrototypeOf(value) ? "" : "bare"}{${Object.keys(value).map((key) => `${key}:${text(value[key])}`)}}`;
  };
  return text(root);
};

const names = ["a", "b", "c", "d", "e"];
const scalars = [0, -0, 1, 2, 3, 1.5, "", "a", "b", "\ud800", null, undefined, true, 7n];
const pick = <T>(draw: Draw, all: readonly T[]): T => all[draw(all.length)]!;

/** Gets at the parts of a container in each way that a program can. */
const partsOf = (draw: Draw, container: Loose): unknown[] => {
  if (container instanceof Uint8Array) return [];
  if (container instanceof Set) return [...container];
  if (!(container instanceof Map)) return Object.values(container);
  const keys = [...container.keys()];
  const way = draw(6);
  if (way === 0) return keys;
  if (way === 1) return [...container.values().take(2)];
  if (way === 2) return [...container].map(([, value]) => value);
  if (way === 3) return keys.length === 0 ? [] : [container.get(pick(draw, keys))];
  if (way === 4) return [container.getOrInsertComputed(pick(draw, names), () => [])];
  const values: unknown[] = [];
  container.forEach((value) => void values.push(value));
  return values;
};

const someContainer = (draw: Draw, root: object): Loose => {
  let container = root;
  for (let steps = draw(5); steps > 0; steps--) {
    const parts = partsOf(draw, container).filter(isContainer);
    if (parts.length > 0) container = pick(draw, parts);
  }
  return container;
};

const copied = (container: Loose): unknown => {
  if (container instanceof Map) return new Map(container);
  if (container instanceof Set) return new Set(container);
  return "slice" in container ? container.slice() : { ...container };
};

const someValue = (draw: Draw, root: object, depth = 0): unknown => {
  const some = (): unknown[] => Array.from({ length: draw(4) }, () => someValue(draw, root, depth + 1));
  const way = draw(depth > 1 ? 6 : 14);
  if (way < 5) return pick(draw, scalars);
  if (way === 5) return someContainer(draw, root);
  if (way === 6) return some();
  if (way === 7) return new Set(some());
  if (way === 8) return new Map(some().map((value) => [someValue(draw, root, 2), value]));
  if (way === 9) return Uint8Array.of(draw(3), draw(3), draw(3));
  if (way === 10) return Array.from({ length: 130 }, () => draw(3));
  const fields = Object.fromEntries(some().map((value) => [pick(draw, names), value]));
  return way === 11 ? { __proto__: null, ...fields } : fields;
};

const editArray = (draw: Draw, array: unknown[], value: () => unknown): unknown => {
  const at = draw(array.length + 1);
  const ways = [
    () => array.push(value()),
    () => array.unshift(value()),
    () => array.splice(at, draw(3), value()),
    () => array.splice(at, 1),
    () => array.reverse(),
    () => array.shift(),
    () => array.fill(value(), at, at + 2),
  ];
  return pick(draw, ways)();
};

const editCollection = (draw: Draw, collection: Loose, value: () => unknown): unknown => {
  const key = draw(2) === 0 && collection.size > 0 ? pick(draw, [...collection.keys()]) : value();
  const way = draw(20);
  if (way === 0) return collection.clear();
  if (way < 8) return collection.delete(key);
  if (collection instanceof Set) return collection.add(key);
  return way < 11 ? collection.getOrInsert(key, value()) : collection.set(key, value());
};

const editContainer = (draw: Draw, root: object, container: Loose): unknown => {
  const value = (): unknown => someValue(draw, root);
  if (container instanceof Uint8Array) return container.fill(draw(3), draw(3), 1 + draw(3));
  if (Array.isArray(container)) return editArray(draw, container, value);
  if (container instanceof Map || container instanceof Set) return editCollection(draw, container, value);
  return draw(4) === 0
    ? delete container[pick(draw, names)]
    : Object.assign(container, { [pick(draw, names)]: value() });
};

/** Replaces a part by an edited copy, as a program in an immutable style does. */
const replacePart = (draw: Draw, root: object, container: Loose): void => {
  const isMap = container instanceof Map;
  if (!isMap && (container instanceof Set || "slice" in container)) return;
  const keys = isMap ? [...container.keys()] : Object.keys(container);
  const key = keys.length === 0 ? "a" : pick(draw, keys);
  const part = isMap ? container.get(key) : container[key];
  if (!isContainer(part)) return;
  const copy = copied(part);
  editContainer(draw, root, copy);
  if (isMap) container.set(key, copy);
  else container[key] = copy;
};

const programOf = (seed: number) => (root: object) => {
  const draw = drawFrom(seed);
  for (let edits = 1 + draw(6); edits > 0; edits--)
    (draw(5) === 0 ? replacePart : editContainer)(draw, root, someContainer(draw, root));
};

const initial = () => ({ a: new Map<unknown, unknown>([[1, { a: 1 }]]), b: [[], new Set()], c: new Map() });

it("transactions give the content, order and sharing of plain execution, also through snapshots", () => {
  for (let seed = firstSeed; seed < firstSeed + 100; seed++) {
    const draw = drawFrom(seed);
    const plain = initial();
    const leader = new DecidedState(initial());
    let follower = new DecidedState(initial());
    for (let count = 0; count < 60; count++) {
      const program = programOf(draw(1e9));
      const before = textOf(plain);
      const where = `seed ${seed}, transaction ${count}`;
      if (draw(4) === 0) leader.query(programOf(draw(1e9)));
      const changes = leader.decide(program);
      expect(textOf(leader.state), where).toBe(before);
      // A query may come between a decision and its commit, and a decision may never be committed.
      if (draw(2) === 0) expect(leader.query(textOfReached), where).toBe(before);
      if (draw(8) === 0) continue;
      const view = viewOf(leader.state);
      leader.views.splice(0, 1, view);
      leader.apply(changes);
      expect(textOf(restored(view)), where).toBe(before);
      if (draw(10) === 0) follower = new DecidedState(follower.state);
      follower.apply(changes);
      program(plain);
      const after = textOf(plain);
      expect([textOf(leader.state), textOf(follower.state)], where).toEqual([after, after]);
      if (draw(2) === 0) expect(follower.query(textOfReached), where).toBe(after);
    }
  }
});

/** A built-in function can reach only what a program has reached. */
const textOfReached = (root: object): string => {
  const seen = new Set<Loose>([root]);
  for (const container of seen)
    for (const part of container instanceof Map ? [...container].flat() : partsOf(() => 0, container))
      if (isContainer(part)) seen.add(part);
  return textOf(root);
};
