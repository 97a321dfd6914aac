// A run hands a property the live states and logs of the processes, because copies would slow down every step. If the
// property keeps such a value to compare it with a later one, it compares that value with itself, and holds.

import { isMap, isSet } from "../../../model/plain/realm.ts";
import type { AnyProperty, Property, Report } from "../../checkers/index.ts";
import { predicateOf } from "../../checkers/properties/invariant.ts";
import { silentReport } from "../../checkers/properties/property.ts";
import { ReadWatch } from "./read-watch.ts";

/** The watch ends once it has listed this many parts, because a property's state may grow with every event. */
const partsMax = 500_000;

const partsOf = (owner: object): readonly unknown[] => {
  if (isMap(owner)) return [...owner].flat();
  if (isSet(owner) || Array.isArray(owner)) return [...owner];
  return Object.entries(owner).flat();
};

const areSame = (one: readonly unknown[], other: readonly unknown[]): boolean =>
  one.length === other.length && one.every((part, at) => Object.is(part, other[at]));

/** Notices that an object in a property's state changes between two calls of the property, which then looks into it. */
export class LiveValueWatch {
  /** The path of that object, such as `own.log`. */
  found: string | undefined;
  readonly #property: Property;
  /** The objects in the property's state, each with the parts that it had after the last call. */
  #kept = new Map<object, readonly unknown[]>();
  readonly #changed = new Set<object>();
  #parts = 0;

  constructor(property: AnyProperty) {
    this.#property = property as unknown as Property;
  }

  /** The property, with the same verdicts. */
  get watched(): AnyProperty {
    const property = this.#property;
    // An invariant keeps nothing.
    if (predicateOf(property)) return property as unknown as AnyProperty;
    const watched: Property = { ...property };
    for (const name of ["on", "inspect", "pending", "end"] as const) {
      const handler = property[name] as ((s: unknown, input: unknown, report: Report) => unknown) | undefined;
      if (handler === undefined) continue;
      watched[name] = ((s: unknown, input: unknown, report: Report) => {
        this.#check(s, (copy) => handler.call(property, copy, input, silentReport));
        const result = handler.call(property, s, input, report);
        this.#remember(s);
        return result;
      }) as never;
    }
    return watched as unknown as AnyProperty;
  }

  /** Tries the call on a copy of the state, because a property that only compares identities is right. */
  #check(state: unknown, call: (copy: unknown) => void): void {
    if (!this.#kept.has(state as object)) this.#changed.clear();
    else for (const [owner, parts] of this.#kept) if (!areSame(parts, partsOf(owner))) this.#changed.add(owner);
    if (![...this.#changed].some((owner) => this.#kept.has(owner))) return;
    const onUse = (path: string, original: object): void => {
      if (this.#changed.has(original)) this.found ??= path;
    };
    // Bytes can't be watched.
    if ([...this.#changed].some((owner) => ArrayBuffer.isView(owner))) this.found ??= "own";
    try {
      call(new ReadWatch(() => undefined, onUse).copy(state, "own"));
    } catch {
      this.found ??= "own";
    }
  }

  #remember(state: unknown): void {
    this.#kept = new Map();
    if (this.found !== undefined || this.#parts > partsMax) return;
    const open = [state];
    for (const owner of open) {
      if (typeof owner !== "object" || owner === null || this.#kept.has(owner)) continue;
      const parts = partsOf(owner);
      this.#kept.set(owner, parts);
      this.#parts += parts.length;
      for (const part of parts) open.push(part);
    }
  }
}
