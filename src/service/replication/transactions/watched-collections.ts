/*
 * The Maps and Sets of a draft are real ones, with a prototype that records the keys that are written and the values that
 * are handed out. So a transaction costs nothing for the entries that it doesn't touch.
 */
import { onlyWatches } from "../../../model/plain/realm.ts";
import { type AnyMap, type AnySet, isContainer, maps, sets } from "./containers.ts";
import { reach } from "./reach.ts";
import { type Collection, type Twin, twinOf } from "./twin.ts";

/** User code may have kept the collection from an earlier call. Its changes must then be undone too. */
const reachedTwinOf = (collection: object): Twin => {
  const twin = twinOf(collection)!;
  reach(twin, null, null);
  return twin;
};

const recordOf = (collection: object): Collection => reachedTwinOf(collection).collection!;

const recordSet = (collection: object, key: unknown, has: (key: unknown) => boolean): void => {
  const record = recordOf(collection);
  record.written ??= new Map();
  const wasDeleted = record.written.get(key) ?? false;
  if (!has.call(collection, key)) record.written.delete(key);
  record.written.set(key, wasDeleted);
};

const recordDelete = (collection: object, key: unknown): void => {
  const record = recordOf(collection);
  record.written ??= new Map();
  record.written.set(key, true);
};

const recordClear = (collection: object): void => {
  const record = recordOf(collection);
  record.written = new Map();
  record.isCleared = true;
};

const handOut = <Value>(value: Value, map: object, key: unknown): Value => {
  const twin = isContainer(value) ? twinOf(value) : undefined;
  if (twin !== undefined) reach(twin, twinOf(map)!, key);
  return value;
};

/** Hands out one value at a time, so that a loop that ends early stays cheap. */
class Walk extends Iterator<unknown> {
  readonly #map: AnyMap;
  readonly #entries: Iterator<[unknown, unknown]>;
  readonly #isValues: boolean;

  constructor(map: AnyMap, isValues: boolean) {
    super();
    this.#map = map;
    this.#entries = maps.entries.call(map);
    this.#isValues = isValues;
  }

  next(): IteratorResult<unknown, undefined> {
    const next = this.#entries.next();
    if (next.done === true) return next;
    const value = handOut(next.value[1], this.#map, next.value[0]);
    return this.#isValues ? { value, done: false } : next;
  }
}

const hasObjectValues = (map: AnyMap): boolean => twinOf(map)!.collection!.hasObjectValues;

const mapMethods: ThisType<AnyMap> & object = {
  get(key: unknown): unknown {
    return handOut(maps.get.call(this, key), this, key);
  },
  set(key: unknown, value: unknown): AnyMap {
    recordSet(this, key, maps.has);
    return maps.set.call(this, key, value);
  },
  getOrInsert(key: unknown, value: unknown): unknown {
    if (!this.has(key)) this.set(key, value);
    return this.get(key);
  },
  getOrInsertComputed(key: unknown, compute: (key: unknown) => unknown): unknown {
    if (!this.has(key)) this.set(key, compute(key));
    return this.get(key);
  },
  delete(key: unknown): boolean {
    if (this.has(key)) recordDelete(this, key);
    return maps.delete.call(this, key);
  },
  clear(): void {
    recordClear(this);
    maps.clear.call(this);
  },
  values(): Iterator<unknown> {
    return hasObjectValues(this) ? new Walk(this, true) : maps.values.call(this);
  },
  entries(): Iterator<unknown> {
    return hasObjectValues(this) ? new Walk(this, false) : maps.entries.call(this);
  },
  [Symbol.iterator](): Iterator<unknown> {
    return this.entries();
  },
  forEach(visit: (value: unknown, key: unknown, map: AnyMap) => void, self?: unknown): void {
    maps.forEach.call(this, (value, key) => visit.call(self, handOut(value, this, key), key, this));
  },
};

const setMethods: ThisType<AnySet> & object = {
  add(member: unknown): AnySet {
    recordSet(this, member, sets.has);
    return sets.add.call(this, member);
  },
  delete(member: unknown): boolean {
    if (this.has(member)) recordDelete(this, member);
    return sets.delete.call(this, member);
  },
  clear(): void {
    recordClear(this);
    sets.clear.call(this);
  },
};

/** As in a class, the methods are not enumerable. */
const watching = (builtIn: object, methods: object): object => {
  const prototype: object = Object.create(builtIn, { [onlyWatches]: { value: true } });
  for (const name of Reflect.ownKeys(methods))
    Object.defineProperty(prototype, name, { value: Reflect.get(methods, name), writable: true, configurable: true });
  return prototype;
};

export const watchedMap: object = watching(maps, mapMethods);
export const watchedSet: object = watching(sets, setMethods);
