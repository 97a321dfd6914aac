import type { HistoryEvent } from "../../../../runners/maelstrom/recorder.ts";

type Operation = readonly [f: string, key: unknown, value: unknown];

const operationsOf = ({ value }: HistoryEvent): readonly Operation[] => value as readonly Operation[];

const writesOf = (operations: readonly Operation[]): readonly string[] =>
  operations.flatMap(([f, key, value]) => (f === "r" ? [] : `${key} ${value}`));

/**
 * Returns a function that removes the reads which Elle does not hold against weak models: those that follow another
 * operation on their key, and those that show what no other transaction wrote.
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
