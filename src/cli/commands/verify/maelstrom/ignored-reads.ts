import type { HistoryEvent } from "../../../../tools/maelstrom/recorder.ts";

type Operation = readonly [f: string, key: unknown, value: unknown];

const operationsOf = ({ value }: HistoryEvent): readonly Operation[] => value as readonly Operation[];

const writesOf = (operations: readonly Operation[]): readonly string[] =>
  operations.flatMap(([f, key, value]) => (f === "r" ? [] : `${key} ${value}`));

/**
 * Returns a function that removes the reads that Elle ignores under weak consistency models. These are reads that
 * follow another operation on the same key in their transaction, and reads of a value that no other transaction wrote.
 */
export const withoutIgnoredReads = (events: readonly HistoryEvent[]): ((event: HistoryEvent) => HistoryEvent) => {
  const invocations = events.filter(({ type }) => type === "invoke");
  const written = new Set(invocations.flatMap((event) => writesOf(operationsOf(event))));
  const pending = new Map<string, HistoryEvent>();
  const kept = new Map<HistoryEvent, readonly boolean[]>();
  for (const event of events) {
    if (event.type === "invoke") pending.set(event.process, event);
    if (event.type !== "ok") continue;
    const operations = operationsOf(event);
    const own = writesOf(operations);
    const isForeign = (write: string): boolean => written.has(write) && !own.includes(write);
    const keeps = operations.map(
      ([f, key, value], at) =>
        f !== "r" ||
        (operations.findIndex(([, other]) => other === key) === at &&
          [value ?? []].flat().every((element) => isForeign(`${key} ${element}`))),
    );
    kept.set(event, keeps).set(pending.get(event.process)!, keeps);
  }
  return (event) => {
    const keeps = kept.get(event);
    return keeps === undefined ? event : { ...event, value: operationsOf(event).filter((_, at) => keeps[at]) };
  };
};

/**
 * Describes a read that sees an element which its own transaction appends only later. Elle counts that as G1c, and so
 * does not ignore it.
 */
export const futureRead = (events: readonly HistoryEvent[]): string | undefined => {
  for (const event of events.filter(({ type }) => type === "ok")) {
    const operations = operationsOf(event);
    for (const [at, [f, key, element]] of operations.entries()) {
      const showsIt = ([other, otherKey, list]: Operation): boolean =>
        other === "r" && otherKey === key && Array.isArray(list) && list.includes(element);
      if (f === "append" && operations.slice(0, at).some(showsIt))
        return `a transaction of ${event.process} reads ${element} from key ${key} before it appends it`;
    }
  }
  return undefined;
};
