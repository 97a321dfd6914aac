import type { AnyProperty, Property } from "../checkers/index.ts";

const times: ReadonlySet<string | symbol> = new Set(["at", "monotonic", "wall"]);

/**
 * Wraps a property, so that it adds its id to `readers` when it reads a timestamp. Only then can its verdict depend on
 * timing.
 */
export const notingTimeReads = (given: AnyProperty, readers: Set<string>): AnyProperty => {
  const { id, on, end } = given as unknown as Property;
  const watched = <Value extends object>(value: Value): Value =>
    readers.has(id)
      ? value
      : new Proxy(value, {
          get: (target, name) => {
            if (times.has(name)) readers.add(id);
            return Reflect.get(target, name);
          },
        });
  return {
    ...given,
    ...(on && { on: (s, event, report) => on.call(given, s, watched(event), report) }),
    ...(end && { end: (s, prospect, report) => end.call(given, s, watched(prospect), report) }),
  };
};
