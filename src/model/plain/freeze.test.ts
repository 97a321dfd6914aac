import { describe, expect, it } from "vitest";
import { equal, freeze, PlainDataError } from "./plain.ts";

describe("freeze", () => {
  it("returns the value itself, frozen in depth", () => {
    const inner = { list: [1, { two: 2 }] };
    const value = { inner, nothing: null };
    expect(freeze(value)).toBe(value);
    expect(() => inner.list.push(3)).toThrow(TypeError);
    expect(() => {
      (inner.list[1] as { two: number }).two = 3;
    }).toThrow(TypeError);
  });

  it("makes a sender throw if it mutates what it sent", () => {
    const state = { delivered: [0, 0] };
    freeze({ past: state.delivered, body: "m" });
    expect(() => {
      state.delivered[0] = 1;
    }).toThrow(TypeError);
  });

  it("freezes nested values of an object that is already shallowly frozen", () => {
    const delivered = [0, 0];
    freeze(Object.freeze({ past: delivered }));
    expect(() => {
      delivered[0] = 1;
    }).toThrow(TypeError);
  });

  it("makes every mutation of a Map or Set throw, and still allows reads", () => {
    const map = freeze(
      new Map<unknown, unknown>([
        ["a", [1]],
        [{ k: 1 }, 2],
      ]),
    );
    const set = freeze(new Set<unknown>([1, [2]]));
    const changes = [
      () => map.set("b", 1),
      () => map.getOrInsert("b", 1),
      () => map.getOrInsertComputed("b", () => 1),
      () => map.delete("a"),
      () => map.clear(),
      () => set.add(3),
      () => set.delete(1),
      () => set.clear(),
    ];
    for (const change of changes) expect(change).toThrow(/this (Map|Set) is frozen: it was sent or stored/);
    expect(() => (map.get("a") as number[]).push(2)).toThrow(TypeError);
    expect(() => ([...set][1] as number[]).push(2)).toThrow(TypeError);
    expect(Object.isFrozen([...map.keys()][1])).toBe(true);
    expect([...map.keys(), map.size, set.has(1)]).toStrictEqual(["a", { k: 1 }, 2, true]);
    expect(
      equal(
        map,
        new Map<unknown, unknown>([
          ["a", [1]],
          [{ k: 1 }, 2],
        ]),
      ),
    ).toBe(true);
  });

  it("is idempotent, and returns primitives and byte arrays unchanged", () => {
    const map = new Map([["a", 1]]);
    const bytes = new Uint8Array([1]);
    freeze({ map });
    freeze({ map, again: freeze(map), bytes });
    bytes[0] = 2;
    expect(bytes[0]).toBe(2);
    expect([freeze(1), freeze("x"), freeze(null), freeze(undefined), freeze(bytes)]).toEqual([
      1,
      "x",
      null,
      undefined,
      bytes,
    ]);
  });

  it("refuses a Map that was passed to Object.freeze, because it is still mutable", () => {
    expect(() => freeze(Object.freeze(new Map()))).toThrow(PlainDataError);
    expect(() => freeze(Object.preventExtensions(new Set()))).toThrow(PlainDataError);
  });
});
