import { isMap, isSet, prototypeOf } from "../../../model/plain/realm.ts";

/** Is told of each read of a field. `path` leads to its owner, such as `state.log[]`. */
export type OnRead = (path: string, name: string, owner: object) => void;

/** Is told of each look into a copy, even if it only lists the keys. `original` is the object that was copied. */
export type OnUse = (path: string, original: object) => void;

/** Tools ask every object for these. */
const probes: ReadonlySet<string> = new Set(["toJSON", "then"]);

const isIndex = (name: string): boolean => /^\d+$/.test(name);

/** The items of a list are alike, but the arguments of an event are not. */
export const pathTo = (path: string, name: string): string =>
  isIndex(name) ? `${path}[${path === "event.args" ? name : ""}]` : `${path}.${name}`;

/** Makes copies of plain data that report which of their fields are read. */
export class ReadWatch {
  /** The number of objects that were copied. */
  copies = 0;
  /** The strings in them. */
  readonly strings: Set<string> = new Set();
  readonly #onRead: OnRead;
  readonly #onUse: OnUse | undefined;

  constructor(onRead: OnRead, onUse?: OnUse) {
    this.#onUse = onUse;
    this.#onRead = onRead;
  }

  copy<T>(value: T, path: string): T {
    if (typeof value === "string") this.strings.add(value);
    if (typeof value !== "object" || value === null) return value;
    this.copies++;
    const key = `${path}.keys()[]`;
    const item = `${path}.values()[]`;
    if (isSet(value)) return this.#collection(new Set([...value].map((one) => this.copy(one, item))), path, value) as T;
    if (isMap(value)) {
      const entries = [...value].map(([one, other]) => [this.copy(one, key), this.copy(other, item)] as const);
      return this.#collection(new Map(entries), path, value) as T;
    }
    const child = (one: unknown, name: string): unknown => this.copy(one, pathTo(path, name));
    if (Array.isArray(value))
      return this.#watched(
        value.map((one, at) => child(one, `${at}`)),
        path,
        value,
      ) as T;
    if (prototypeOf(value) !== Object.prototype) return value;
    const fields = Object.entries(value).map(([name, one]) => [name, child(one, name)]);
    return this.#watched(Object.fromEntries(fields), path, value) as T;
  }

  #watched(owner: object, path: string, original: object): object {
    return new Proxy(owner, {
      has: (target, name) => {
        this.#onUse?.(path, original);
        return Reflect.has(target, name);
      },
      ownKeys: (target) => {
        this.#onUse?.(path, original);
        return Reflect.ownKeys(target);
      },
      get: (target, name, receiver) => {
        this.#onUse?.(path, original);
        if (typeof name === "string" && !probes.has(name)) this.#onRead(path, name, target);
        return Reflect.get(target, name, receiver);
      },
      // A field that is only written later on is not missing.
      set: (target, name, value, receiver) => {
        const wasSet = Reflect.set(target, name, value, receiver);
        if (typeof name === "string") this.#onRead(path, name, target);
        return wasSet;
      },
    });
  }

  /** The methods of a Map or a Set don't work on a proxy, so the proxy is its prototype. */
  #collection(collection: object, path: string, original: object): object {
    const prototype = this.#watched(Object.create(Object.getPrototypeOf(collection)), path, original);
    return Object.setPrototypeOf(collection, prototype);
  }
}
