import { describe, expect, it } from "vitest";
import { copyInitial } from "./copy-initial.ts";
import { freeze, hashPlain } from "./plain.ts";

const make = () => ({
  list: [1, { two: [2] }],
  map: new Map([[{ key: 1 }, [1]]]),
  set: new Set([[2]]),
  bytes: new Uint8Array([1, 2, 3]).subarray(1),
  byId: { 7: [Number.POSITIVE_INFINITY] },
  holes: new Array<number>(2),
});

describe("the copy of an initial state", () => {
  it("has the same content and hash, and shares no object with the original", () => {
    const original = make();
    const copy = copyInitial(original);
    expect(copy).toStrictEqual(original);
    expect(hashPlain(0, copy)).toBe(hashPlain(0, original));
    (copy.list[1] as { two: number[] }).two.push(9);
    for (const [key, list] of copy.map) list.push(++key.key);
    for (const list of copy.set) list.push(9);
    copy.bytes[0] = 9;
    copy.byId[7].push(9);
    expect(original).toStrictEqual(make());
  });

  it("keeps aliases within the state, also between views of one buffer", () => {
    const bytes = new Uint8Array(4);
    const copy = copyInitial({ rows: new Array<number[]>(2).fill([]), bytes, tail: bytes.subarray(3) });
    copy.rows[0]!.push(1);
    copy.tail[0] = 9;
    expect([copy.rows, [...copy.bytes]]).toEqual([
      [[1], [1]],
      [0, 0, 0, 9],
    ]);
    expect(bytes[3]).toBe(0);
  });

  it("keeps an object without a prototype so", () => {
    expect("constructor" in copyInitial(Object.create(null))).toBe(false);
  });

  it("keeps an object sealed, so that a new field is refused as in the original", () => {
    const [sealed, closed] = copyInitial([Object.seal({ a: 1 }), Object.preventExtensions({ a: 1 })]);
    expect([Object.isSealed(sealed), Object.isSealed(closed), Object.isExtensible(closed)]).toEqual([
      true,
      false,
      false,
    ]);
  });

  it("keeps deeply frozen parts, and copies whatever a shallow freeze leaves open", () => {
    const nobody = Object.freeze({ kind: "nobody" });
    const table = freeze(new Map([[1, [2]]]));
    const shallow = Object.freeze({ list: [] as number[], set: Object.freeze(new Set<number>()) });
    const copy = copyInitial({ nobody, table, shallow });
    expect(copy.nobody).toBe(nobody);
    expect(copy.table).toBe(table);
    copy.shallow.list.push(1);
    copy.shallow.set.add(1);
    expect(shallow).toEqual({ list: [], set: new Set() });
    expect(Object.isFrozen(copy.shallow)).toBe(true);
  });

  const cycle: unknown[] = [];
  cycle.push(cycle);

  it.each([
    ["a function", () => 0],
    ["a class instance", new (class Log {})()],
    ["another typed array", new Float64Array(1)],
    ["an accessor", Object.defineProperty({}, "size", { get: () => 0, enumerable: true })],
    ["a hidden field", Object.defineProperty({}, "size", { value: 0 })],
    ["a field of a Map", Object.assign(new Map(), { name: "" })],
    ["a cycle", cycle],
    ["more levels than the stack holds", Array.from({ length: 50_000 }).reduce((inner) => [inner], [])],
  ])("is the state itself if that has %s", (_, part) => {
    const state = { list: [], part };
    expect(copyInitial(state) === state).toBe(true);
  });
});
