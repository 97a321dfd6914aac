import type { HistoryEvent } from "./history-event.ts";

/**
 * How many clients Jepsen runs at once, by the numbers in a history: a client that crashed comes back under its number plus
 * theirs. Undefined where none came back.
 */
const concurrencyOf = (
  crashes: ReadonlyMap<number, number>,
  begins: ReadonlyMap<number, number>,
): number | undefined => {
  const processes = [...begins.keys()].sort((a, b) => a - b);
  const last = processes.at(-1) ?? 0;
  const isSuccessor = (process: number, count: number): boolean =>
    (crashes.get(process - count) ?? Number.POSITIVE_INFINITY) < begins.get(process)!;
  for (let count = 1; count <= last; count++) {
    if (processes.every((process) => process < count || isSuccessor(process, count))) return count;
  }
  return undefined;
};

/** By process: the thread that it runs on, the same for a client and for those that took its place after a crash. */
export const threadsOf = (
  events: readonly HistoryEvent[],
  processes: readonly number[],
): ((process: number) => number) => {
  const crashes = new Map<number, number>();
  const begins = new Map<number, number>();
  for (let at = 0; at < events.length; at++) {
    if (!begins.has(processes[at]!)) begins.set(processes[at]!, at);
    if (events[at]!.type === "info") crashes.set(processes[at]!, at);
  }
  const count = crashes.size === 0 ? undefined : concurrencyOf(crashes, begins);
  return count === undefined ? (process) => process : (process) => process % count;
};
