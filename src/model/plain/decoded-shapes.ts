import { sameKeys } from "./shapes.ts";

type Take = (depth: number) => unknown;

/** Creates an object with certain fields. `take` gives the value of each in turn. */
export type ShapeReader = (take: Take, depth: number) => object;

type ShapeCompiler = (keys: readonly string[]) => ShapeReader | null;

/** The field names of decoded objects. */
export interface Shape {
  readonly keys: readonly string[];
  uses: number;
  compiled: ShapeReader | null;
}

/**
 * A shape is compiled after this many uses. Compiling takes about as long as decoding that many objects, so no input
 * can make the decoder spend much more time on compiling than on decoding.
 */
export const USES_TO_COMPILE = 500;
const SHAPES_KEPT_MAX = 256;
const NAMES_LENGTH_MAX = 256;

const known = new Map<string, Shape>();
let compile: ShapeCompiler | null = null;

/** Lets a host provide faster readers for frequent shapes. They change no result. */
export const setShapeCompiler = (compiler: ShapeCompiler): void => {
  compile = compiler;
};

/** The shape of these names; null if a name occurs twice. */
export const shapeOf = (keys: readonly string[]): Shape | null => {
  const names = keys.join();
  const before = known.get(names);
  if (before !== undefined && sameKeys(before.keys, keys)) return before;
  if (new Set(keys).size < keys.length) return null;
  const shape: Shape = { keys, uses: 0, compiled: null };
  if (known.size === SHAPES_KEPT_MAX) known.clear();
  if (names.length <= NAMES_LENGTH_MAX) known.set(names, shape);
  return shape;
};

/**
 * A cache entry: the encoded bytes of a list of field names, and their shape. Comparing bytes is faster than decoding
 * the names, as the benchmark row "single-copy register" shows.
 */
interface Listed {
  readonly bytes: readonly number[];
  readonly shape: Shape;
}

const LISTED_SLOTS = 256;
const LISTED_PER_SLOT_MAX = 8;
const listings: (Listed[] | undefined)[] = new Array(LISTED_SLOTS).fill(undefined);

const slotAt = (input: Uint8Array, from: number, count: number): number =>
  count === 0 ? 0 : (count * 37 + input[from]! * 11 + input[from + 1]!) & (LISTED_SLOTS - 1);

/** The list of `count` names at `from`, if the same bytes were decoded recently. */
export const listedAt = (input: Uint8Array, from: number, end: number, count: number): Listed | undefined => {
  for (const listed of listings[slotAt(input, from, count)] ?? []) {
    const { bytes, shape } = listed;
    if (shape.keys.length !== count || bytes.length > end - from) continue;
    let at = bytes.length - 1;
    while (at >= 0 && bytes[at] === input[from + at]) at--;
    if (at < 0) return listed;
  }
  return undefined;
};

/** Remembers the bytes that a shape was decoded from. */
export const rememberListed = (input: Uint8Array, from: number, to: number, shape: Shape): void => {
  if (to - from > NAMES_LENGTH_MAX) return;
  const slot = slotAt(input, from, shape.keys.length);
  const others = (listings[slot] ?? []).slice(0, LISTED_PER_SLOT_MAX - 1);
  listings[slot] = [{ bytes: [...input.subarray(from, to)], shape }, ...others];
};

/** An object of a shape. `take` gives the value of each field in turn. */
export const objectOf = (shape: Shape, take: Take, depth: number): object => {
  const { keys, compiled } = shape;
  if (compiled !== null) return compiled(take, depth);
  shape.uses++;
  if (compile !== null && shape.uses === USES_TO_COMPILE && keys.join().length <= NAMES_LENGTH_MAX)
    shape.compiled = compile(keys);
  const object: { [key: string]: unknown } = {};
  for (let index = 0; index < keys.length; index++) object[keys[index]!] = take(depth);
  return object;
};
