import { isDeepStrictEqual } from "node:util";
import { describe, expect, it } from "vitest";
import type { Loose } from "../../../../test/support/loose.ts";
import { encodeCompact, refusalOf } from "../../../model/index.ts";
import { viewOf } from "./state-view.ts";
import { DecidedState, restored } from "./test-support/decided-state.ts";
import { watchedMap, watchedSet } from "./watched-collections.ts";

const shop = () => ({ users: new Map<Loose, Loose>([["ann", { credit: 1 }]]), list: [1, 2], tags: new Set(["a"]) });
const numbers = (count: number): number[] => Array.from({ length: count }, (_, at) => at);
const silent = { during: (run: () => Loose) => run(), onFault: () => 0, onLarge: () => 0 };

describe("a value that can't be stored is refused with its path, and leaves no trace", () => {
  it.each<[string, (state: Loose) => unknown]>([
    ['state.users.get("ann").credit: NaN', (s) => Object.assign(s.users.get("ann"), { credit: Number.NaN })],
    ['state.users.get("bo").since: an instance of Date', (s) => s.users.set("bo", { since: new Date() })],
    ["state.users.bo: a named property", (s) => Object.assign(s.users, { bo: 1 })],
    ["state.tags.b: a named property", (s) => Object.assign(s.tags, { b: 1 })],
    ["state.list.bo: a named property", (s) => Object.assign(s.list, { bo: 1 })],
    ["state.list[2]: a hole", (s) => Object.assign(s.list, { 1e9: 1 })],
    ['state["7"]: an integer-like key', (s) => Object.assign(s, { 7: 1 })],
    ["state.list[2]: a function", (s) => s.list.push(() => 1)],
    ["state.list[2].total: an accessor", (s) => s.list.push(Object.defineProperty({}, "total", { get: () => 1 }))],
    ['state.users.get("ann"): an instance of Error', (s) => Object.setPrototypeOf(s.users.get("ann"), Error.prototype)],
    ["exceed 16 MiB", (s) => s.list.push("x".repeat(17_000_000))],
  ])("%s", (message, mistake) => {
    const decided = new DecidedState(shop());
    expect(() => decided.decide(mistake)).toThrow(message);
    expect(decided.query((state) => [refusalOf(state, "state"), structuredClone(state)])).toEqual([undefined, shop()]);
  });
});

it("a part that was kept from an earlier call is refused, and its change undone", () => {
  const decided = new DecidedState({ ...shop(), inner: new Map([["tags", new Set()]]) });
  const [ann, tags] = decided.query((state) => [state.users.get("ann"), state.inner.get("tags")]);
  expect(() => decided.decide((state) => state.list.push(ann))).toThrow("kept from an earlier call");
  expect(() => decided.decide(() => tags.add(1))).toThrow("kept from an earlier call");
  expect(decided.query((state) => state.inner.get("tags").size)).toBe(0);
});

it("what a callback writes after its transaction is undone before the next one", () => {
  const decided = new DecidedState(shop());
  const [users, ann] = decided.query((state) => [state.users, state.users.get("ann")]);
  ann.credit = 99;
  users.set("cy", {});
  decided.apply(new DecidedState(shop()).decide((state) => state.users.set("bo", {}).set("cy", {})));
  expect(decided.decide((state) => state.users.get("ann"))).toEqual([]);
  expect(decided.query((state) => [...state.users.keys(), state.users.get("ann").credit])).toEqual([
    "ann",
    "bo",
    "cy",
    1,
  ]);
});

it("a state that user code freezes can still change", () => {
  const decided = new DecidedState(shop());
  decided.execute((state) => Object.freeze(Object.assign(state.users.get("ann"), { credit: 2 })));
  decided.query((state) => Object.freeze(state.list));
  decided.apply(new DecidedState(shop()).decide((state) => state.list.push(3)));
  expect(decided.query((state) => [state.users.get("ann").credit, [...state.list]])).toEqual([2, [1, 2, 3]]);
});

it("a query that only freezes a part has no effect", () => {
  const decided = new DecidedState(shop());
  decided.query((state) => Object.freeze(state.users.get("ann")));
  decided.execute((state) => state.users.get("ann").credit++);
  expect(decided.state.users.get("ann").credit).toBe(2);
});

it("an undone deletion leaves no trace in the order of a Map that only a built-in function reads", () => {
  const decided = new DecidedState(new Map([["tags", new Set(["a", "b"])]]));
  decided.query((state) => state.get("tags").delete("a"));
  expect(decided.query((state) => [...structuredClone(state).get("tags")])).toEqual(["a", "b"]);
});

it("the keys that lead to changed records count towards the size of the changes", () => {
  const decided = new DecidedState(new Map(numbers(170).map((id) => [`${id}`.padEnd(100_000), { count: 0 }])));
  const countAll = (state: Loose) => state.forEach((record: Loose) => void record.count++);
  expect(() => decided.decide(countAll)).toThrow("exceed 16 MiB");
});

it("a draft is ordinary data to built-in functions", () => {
  new DecidedState(shop()).query((state) => {
    expect(structuredClone(state)).toEqual(shop());
    expect(isDeepStrictEqual(state, shop())).toBe(true);
    expect(state.tags.union(new Set(["b"]))).toEqual(new Set(["a", "b"]));
    expect(encodeCompact(state)).toEqual(encodeCompact(shop()));
  });
});

it("every method of Map and Set is watched, or neither writes nor hands out a value", () => {
  const unwatched = (prototype: object) =>
    Reflect.ownKeys(Object.getPrototypeOf(prototype))
      .filter((name) => !Object.hasOwn(prototype, name))
      .map(String)
      .sort()
      .join(" ");
  expect(unwatched(watchedMap)).toBe("Symbol(Symbol.toStringTag) constructor has keys size");
  expect(unwatched(watchedSet)).toBe(
    "Symbol(Symbol.iterator) Symbol(Symbol.toStringTag) constructor difference entries forEach has intersection " +
      "isDisjointFrom isSubsetOf isSupersetOf keys size symmetricDifference union values",
  );
});

describe("a small edit of a large container makes small changes", () => {
  const records = () => numbers(5_000).map((id) => ({ id }));
  it.each<[string, (state: Loose) => unknown]>([
    ["push", (s) => s.list.push({ id: -1 })],
    ["shift and push", (s) => s.list.push(s.list.shift())],
    ["dropping the first half", (s) => s.list.splice(0, 2_500)],
    ["a spread", (s) => Object.assign(s, { list: [...s.list, { id: -1 }] })],
    ["a filter", (s) => Object.assign(s, { list: s.list.filter(({ id }: Loose) => id % 2_000 !== 7) })],
    ["a new Map", (s) => Object.assign(s, { byId: new Map(s.byId).set(7, null) })],
    ["one byte", (s) => s.bytes.fill(1, 900, 901)],
  ])("%s", (_name, edit) => {
    const large = () => ({ list: records(), byId: new Map(records().entries()), bytes: new Uint8Array(9_000) });
    const [decided, plain] = [new DecidedState(large()), large()];
    expect(encodeCompact(decided.execute(edit)).length).toBeLessThan(100);
    edit(plain);
    expect(isDeepStrictEqual(decided.state, plain)).toBe(true);
  });
});

it("a snapshot in many slices has the state of its start, with its sharing", () => {
  const users = () => {
    const all = numbers(6_000).map((id) => ({ id, visits: [id] }));
    return { byId: new Map(all.entries()), byName: new Map(all.map((user) => [`n${user.id}`, user])) };
  };
  const decided = new DecidedState(users());
  decided.views.push(viewOf(decided.state));
  let slices = 0;
  const copy = restored(decided.views[0]!, () => {
    slices++;
    decided.execute(({ byId, byName }) => [byId.get(5_999 - slices).visits.push(0), byName.delete(`n${slices}`)]);
  });
  expect(slices).toBeGreaterThan(3);
  expect(isDeepStrictEqual(copy, users())).toBe(true);
  expect(copy.byName.get("n5998")).toBe(copy.byId.get(5_998));
});

it("a list that is linked deeper than the stack is stored, changed and restored", () => {
  const decided = new DecidedState({ head: null });
  decided.execute((state) => {
    for (const value of numbers(20_000)) state.head = { value, next: state.head };
  });
  const last = (state: Loose) => {
    let node = state.head;
    while (node.next !== null) node = node.next;
    return node;
  };
  decided.execute((state) => Object.assign(last(state), { value: "last" }));
  expect(last(restored(viewOf(decided.state))).value).toBe("last");
});

it("a large array outside a Map is named", () => {
  const decided = new DecidedState({ books: { journal: numbers(10_000) }, byId: new Map(numbers(10_000).entries()) });
  const paths: string[] = [];
  decided.supervisor = { ...silent, onLarge: (path) => paths.push(path) };
  decided.query(() => null);
  expect(paths).toEqual(["state.books.journal"]);
});
