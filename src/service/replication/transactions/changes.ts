/*
 * Changes say how to turn one state into another. Decisions carry them, and so do snapshots, which build a state from
 * nothing. This file is their format, which is stored in logs and backups, and the code that applies them. It runs no
 * code of the user.
 *
 * Changes are a list of steps. A step names a container by a *handle*. The containers that FIND, FIND_KEY and COPY
 * produce get the handles 0, 1, 2 …, after the root of the state, if there is one. These steps come first, so they all
 * read the unchanged state. Each container that is spelled out in a value gets the next of the handles -1, -2, -3 …,
 * outer ones first.
 *
 *   FIND h key                     the value at a key or index
 *   FIND_KEY h position            a key of a Map, or a member of a Set
 *   COPY h                         a new container with the same contents
 *   CREATE 0 value                 the root of a new state
 *   SET h key value key value …    in an object or a Map
 *   ADD h value …                  to a Set, or to the end of an array
 *   DELETE h key …                 from an object, a Map or a Set
 *   CLEAR h                        a Map or a Set
 *   SPLICE h index count value …   in an array
 *   OVERWRITE h offset bytes       in a Uint8Array
 *
 * A value stands for itself, unless it is an array:
 *
 *   [ITEMS, value …]               an array
 *   [SAME, h]                      a container that exists already, and so is now in several places
 *   [BARE, object]                 an object without a prototype
 */
import { assert } from "../../../model/index.ts";
import { keyRefusal } from "../../../model/plain/refusal.ts";
import { type AnyMap, type AnySet, type Fields, isContainer, kindOf, maps, sets, shallowCopyOf } from "./containers.ts";

export const FIND = 0;
export const FIND_KEY = 1;
export const COPY = 2;
export const CREATE = 3;
export const SET = 4;
export const ADD = 5;
export const DELETE = 6;
export const CLEAR = 7;
export const SPLICE = 8;
export const OVERWRITE = 9;

export const ITEMS = 0;
export const SAME = 1;
export const BARE = 2;

export type Step = readonly [operation: number, handle: number, ...operands: unknown[]];
export type Changes = readonly Step[];

/** The containers by handle. The slices of one snapshot share a table. */
export interface Handles {
  readonly found: object[];
  readonly created: object[];
}

export const handlesOf = (root: object): Handles => ({ found: [root], created: [] });

export const noHandles = (): Handles => ({ found: [], created: [] });

/** Is notified of each step that changes a container. */
export interface ChangeListener {
  before(container: object): void;
  after(container: object, operation: number, operands: readonly unknown[]): void;
}

const containerAt = ({ found, created }: Handles, handle: number): object => {
  const container = handle < 0 ? created[-1 - handle] : found[handle];
  assert(container !== undefined, "changes name only containers that they have found or created");
  return container;
};

const readFields = (handles: Handles, fields: Fields): Fields => {
  handles.created.push(fields);
  for (const key in fields) if (isContainer(fields[key])) fields[key] = readValue(handles, fields[key]);
  return fields;
};

const readTagged = (handles: Handles, tagged: readonly unknown[]): object => {
  if (tagged[0] === SAME) return containerAt(handles, tagged[1] as number);
  if (tagged[0] === BARE) return readFields(handles, { __proto__: null, ...(tagged[1] as Fields) });
  const items = tagged.slice(1);
  handles.created.push(items);
  for (let at = 0; at < items.length; at++) items[at] = readValue(handles, items[at]);
  return items;
};

/** The log keeps the changes, so the result shares nothing with them. */
const readValue = (handles: Handles, value: unknown): unknown => {
  if (!isContainer(value)) return value;
  const kind = kindOf(value);
  if (kind === "array") return readTagged(handles, value as unknown[]);
  if (kind === "object") return readFields(handles, { ...value });
  const container = kind === "map" ? new Map() : kind === "set" ? new Set() : new Uint8Array(value as Uint8Array);
  handles.created.push(container);
  if (container instanceof Set) for (const member of value as AnySet) container.add(readValue(handles, member));
  if (container instanceof Map)
    for (const [key, part] of value as AnyMap) container.set(readValue(handles, key), readValue(handles, part));
  return container;
};

/** More arguments than this may overflow the stack. */
const spreadMax = 1_000;

const splice = (array: unknown[], operands: readonly unknown[]): void => {
  const [index, count] = operands as readonly [number, number];
  const items = operands.slice(2);
  if (items.length <= spreadMax) return void array.splice(index, count, ...items);
  const rest = array.splice(index).slice(count);
  for (const item of items.concat(rest)) array.push(item);
};

const setAll = (container: object, pairs: readonly unknown[]): void => {
  for (let at = 0; at < pairs.length; at += 2) {
    if (container instanceof Map) maps.set.call(container, pairs[at], pairs[at + 1]);
    else {
      const key = pairs[at] as string;
      assert(keyRefusal(key) === undefined, "changes set only the fields of plain data");
      (container as Fields)[key] = pairs[at + 1];
    }
  }
};

const deleteKey = (container: object, key: unknown): void => {
  if (container instanceof Map) maps.delete.call(container, key);
  else if (container instanceof Set) sets.delete.call(container, key);
  else delete (container as Fields)[key as string];
};

/** Performs a step that changes a container, with operands that are real values. */
export const edit = (container: object, operation: number, operands: readonly unknown[]): void => {
  if (operation === SET) setAll(container, operands);
  else if (operation === ADD && Array.isArray(container)) for (const item of operands) container.push(item);
  else if (operation === ADD) for (const member of operands) sets.add.call(container, member);
  else if (operation === DELETE) for (const key of operands) deleteKey(container, key);
  else if (operation === CLEAR) (container instanceof Map ? maps : sets).clear.call(container);
  else if (operation === SPLICE) splice(container as unknown[], operands);
  else {
    assert(operation === OVERWRITE, "this release knows every operation of the changes");
    (container as Uint8Array).set(operands[1] as Uint8Array, operands[0] as number);
  }
};

const partAt = (container: object, key: unknown): object => {
  if (container instanceof Map) return container.get(key);
  assert(Object.hasOwn(container, key as string), "changes find only what the state has");
  return (container as Fields)[key as string] as object;
};

/** `keys` caches the keys of each Map and Set, which is possible because no step has changed anything yet. */
const find = (handles: Handles, [operation, handle, key]: Step, keys: Map<number, readonly unknown[]>): object => {
  const container = containerAt(handles, handle);
  if (operation === FIND) return partAt(container, readValue(handles, key));
  if (operation === COPY) return shallowCopyOf(container, kindOf(container)!);
  return keys.getOrInsertComputed(handle, () => [...(container as AnySet).keys()])[key as number] as object;
};

const operandsOf = (handles: Handles, step: Step): readonly unknown[] => {
  const operands = step.slice(2);
  if (step[0] === OVERWRITE) return operands;
  for (let at = 0; at < operands.length; at++) operands[at] = readValue(handles, operands[at]);
  return operands;
};

/** Applies changes to the state of these handles. */
export const applyChanges = (handles: Handles, changes: Changes, listener?: ChangeListener): void => {
  const keys = new Map<number, readonly unknown[]>();
  for (const step of changes) {
    const operation = step[0];
    if (operation < CREATE) handles.found.push(find(handles, step, keys));
    else if (operation === CREATE) handles.found.push(readValue(handles, step[2]) as object);
    else {
      const container = containerAt(handles, step[1]);
      const operands = operandsOf(handles, step);
      listener?.before(container);
      edit(container, operation, operands);
      listener?.after(container, operation, operands);
    }
  }
};
