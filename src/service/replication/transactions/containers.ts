import { prototypeOf } from "../../../model/plain/realm.ts";

/** The kinds of objects that a state may consist of. All other values are *scalars*. */
export type Kind = "object" | "array" | "map" | "set" | "bytes";

export type Fields = Record<string, unknown>;
export type AnyMap = Map<unknown, unknown>;
export type AnySet = Set<unknown>;

/** The built-in methods. A draft's Maps and Sets override them, and must not take our calls for the user's. */
export const maps: AnyMap = Map.prototype;
export const sets: AnySet = Set.prototype;

export const isContainer = (value: unknown): value is object => typeof value === "object" && value !== null;

/** Undefined for an instance of any other class. */
export const kindOf = (container: object): Kind | undefined => {
  const prototype = prototypeOf(container);
  if (prototype === Object.prototype) return "object";
  if (prototype === Array.prototype) return "array";
  if (prototype === Map.prototype) return "map";
  if (prototype === Set.prototype) return "set";
  return prototype === Uint8Array.prototype ? "bytes" : undefined;
};

/** Whether an object has no prototype, so that it has no field `constructor`, for example. */
export const isBare = (object: object): boolean => Object.getPrototypeOf(object) === null;

const copyFields = (object: object): Fields => (isBare(object) ? { __proto__: null, ...object } : { ...object });

/** Whether `contentsOf` lists keys and values in turn. */
export const hasPairs = (kind: Kind): boolean => kind === "object" || kind === "map";

/** What a container holds now, as a list that later changes leave alone. Bytes are a single item. */
export const contentsOf = (container: object, kind: Kind): readonly unknown[] => {
  if (kind === "array") return (container as unknown[]).slice();
  if (kind === "set") return [...sets.values.call(container)];
  if (kind === "bytes") return [new Uint8Array(container as Uint8Array)];
  const contents: unknown[] = [];
  if (kind === "map") maps.forEach.call(container, (value, key) => contents.push(key, value));
  else for (const key of Object.keys(container)) contents.push(key, (container as Fields)[key]);
  return contents;
};

/** The number of fields, items, entries or members. */
export const sizeOf = (container: object, kind: Kind): number => {
  if (kind === "object") return Object.keys(container).length;
  return kind === "map" || kind === "set" ? (container as AnySet).size : (container as unknown[]).length;
};

export const shallowCopyOf = (container: object, kind: Kind): object => {
  if (kind === "object") return copyFields(container);
  if (kind === "map") return new Map(container as AnyMap);
  return kind === "set" ? new Set(container as AnySet) : (container as unknown[] | Uint8Array).slice();
};
