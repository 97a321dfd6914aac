import { runInNewContext, runInThisContext } from "node:vm";
import { expect, it } from "vitest";
import { clone, describe, diffPlain, encode, encodeCompact, equal, freeze, hashPlain, refusalOf } from "./plain.ts";
import { isError, isMap, isRangeError, isSet, isTypeError, isUint8Array } from "./realm.ts";

const source = '({ list: [1, { by: 2 }], map: new Map([["a", new Set([3])]]), bytes: Uint8Array.of(4) })';

it("plain data from another JavaScript realm equals the same data from this realm", () => {
  const foreign = runInNewContext(source);
  const local = runInThisContext(source);
  const views: ((value: unknown) => unknown)[] = [encode, encodeCompact, describe, (value) => hashPlain(0, value)];
  expect(refusalOf(foreign, "value")).toBeUndefined();
  for (const view of views) expect(view(foreign)).toEqual(view(local));
  expect(equal(foreign, local) && equal(clone(foreign), local)).toBe(true);
  expect(diffPlain(foreign, local)).toEqual([]);
  expect(() => freeze(foreign).map.get("a").add(5)).toThrow("this Set is frozen");
});

it.each([
  "new Date(0)",
  "new (class Map {})()",
  "new (class extends Set {})()",
  "Object.create({ constructor: Object })",
])("%s of another realm is not plain data", (instance) => {
  expect(() => encode(runInNewContext(instance))).toThrow("is not plain data");
});

it.each([
  ["new Map()", [isMap]],
  ["new Set()", [isSet]],
  ["new Uint8Array()", [isUint8Array]],
  ["new (class extends RangeError {})()", [isError, isRangeError]],
  ["new TypeError()", [isError, isTypeError]],
  ["new Int8Array()", []],
  ['({ [Symbol.toStringTag]: "Map" })', []],
  ["Object.create(null)", []],
])("%s is recognized in any realm", (instance, expected) => {
  const checks = [isMap, isSet, isUint8Array, isError, isRangeError, isTypeError];
  for (const value of [runInNewContext(instance), runInThisContext(instance)])
    expect(checks.filter((check) => check(value))).toEqual(expected);
});
