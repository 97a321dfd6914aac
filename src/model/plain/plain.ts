/*
 * Plain data: the one kind of value that states, messages and disk records are made of. Any host can
 * copy, compare, hash, encode, freeze, show and diff it without knowing the protocol.
 */

/**
 * Finite numbers, strings, booleans, null, undefined, bigints, bytes, and arrays, Maps, Sets and plain
 * objects of them, at most 100 levels deep and without cycles. The insertion order is part of a value. Object keys must
 * not be integer-like or `__proto__`: use a Map for those.
 */
export type Plain =
  | undefined
  | null
  | boolean
  | number
  | string
  | bigint
  | Uint8Array
  | readonly Plain[]
  | ReadonlyMap<Plain, Plain>
  | ReadonlySet<Plain>
  | { readonly [key: string]: Plain };

export { clone } from "./clone.ts";
export { decode, decodeWithin } from "./decode.ts";
export { describe } from "./describe.ts";
export { DIFFERENCES_MAX, diffPlain, type PlainDifference } from "./diff.ts";
export { type EncodeOptions, type EncodeTarget, encode, encodeCompact, encodeInto } from "./encode.ts";
export { equal } from "./equal.ts";
export { PlainDataError } from "./error.ts";
export { freeze } from "./freeze.ts";
export { hashPlain, hashPlain53, hashText, hashWord, toHex, toHex53 } from "./hash.ts";
export { refusalOf } from "./refusal.ts";
