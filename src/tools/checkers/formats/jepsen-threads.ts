import type { HistoryEvent } from "./history-event.ts";

/**
 * Infers the number n of Jepsen's worker threads from the process numbers: after a crash, process p continues as p + n.
 * Returns `undefined` if no n fits.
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

/**
 * Maps each process to its Jepsen worker thread. After a crash, the same thread continues under a new process number.
 */
export const threadsOf = (
  events: readonly HistoryEvent[],
  processes: readonly number[],
): ((process: number) => number) => {
  const crashes = new Map<number, number>();
  const begins = new Map<number, number>();
  for (let at = 0; at < events.length; at++) {
    if (!begins.has(processes[at]!)) begins.set(processes[at]!, at);
    // Jepsen never reuses a process number after a timeout. If this history does, it is not numbered like Jepsen's.
    if (events[crashes.get(processes[at]!) ?? -1]?.type === "info") return (process) => process;
    // A doubtful answer counts as a possible crash too, because the event may have been recorded as `info`.
    if (events[at]!.type === "info" || events[at]!.doubt !== undefined) crashes.set(processes[at]!, at);
    else crashes.delete(processes[at]!);
  }
  const count = crashes.size === 0 ? undefined : concurrencyOf(crashes, begins);
  return count === undefined ? (process) => process : (process) => process % count;
};
