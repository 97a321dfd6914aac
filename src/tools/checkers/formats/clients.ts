import { abridged } from "../../../model/text/lists.ts";
import type { HistoryEvent } from "./history-event.ts";
import { contentText } from "./key-names.ts";
import type { SourceText } from "./source-text.ts";

/** The events of a history's clients, without those of fault injectors. */
export interface ClientEvents {
  readonly events: readonly HistoryEvent[];
  /** The process number of each event. */
  readonly processes: readonly number[];
  /** The original names of the clients that were assigned a number. */
  readonly names: ReadonlyMap<number, string>;
  /** A note on the ignored events, if there are any. */
  readonly notes: readonly string[];
}

/** A process that may be a client or a fault injector. */
interface Candidate {
  /** Its number in the history; undefined if it has a name instead. */
  readonly number: number | undefined;
  readonly name: string;
  readonly functions: Set<string | undefined>;
  hasCalled: boolean;
  hasResult: boolean;
  events: number;
}

const numberOf = (client: unknown): number | undefined => {
  const number = typeof client === "string" && /^(?:0|[1-9]\d*)$/.test(client) ? Number(client) : client;
  return typeof number === "number" && Number.isSafeInteger(number) ? number : undefined;
};

const candidateOf = (client: unknown): Candidate => ({
  number: numberOf(client),
  name: typeof client === "string" ? client : contentText(client),
  functions: new Set(),
  hasCalled: false,
  hasResult: false,
  events: 0,
});

const candidatesOf = (events: readonly HistoryEvent[]): ReadonlyMap<unknown, Candidate> => {
  const candidates = new Map<unknown, Candidate>();
  const byName = new Map<string, Candidate>();
  for (const { client, type, name } of events) {
    let candidate = candidates.get(client);
    if (candidate === undefined) {
      const fresh = candidateOf(client);
      candidate = byName.get(fresh.name) ?? fresh;
      byName.set(fresh.name, candidate);
      candidates.set(client, candidate);
    }
    candidate.events++;
    candidate.functions.add(name);
    if (type === "invoke") candidate.hasCalled = true;
    else if (type !== "info") candidate.hasResult = true;
  }
  return candidates;
};

/**
 * Tells clients from fault injectors. A process is a client if it has a non-negative number, or has any event other
 * than `info`. A process named "nemesis" (Jepsen's fault injector) counts as a client only if it also calls a function
 * that a numbered process calls.
 */
const isClient = (candidate: Candidate, all: Iterable<Candidate>): boolean => {
  if (candidate.number !== undefined && candidate.number >= 0) return true;
  if (!candidate.hasCalled && !candidate.hasResult) return false;
  if (!/^:?nemesis\b/i.test(candidate.name)) return true;
  return [...all].some(
    (other) => other.number !== undefined && [...candidate.functions].some((name) => other.functions.has(name)),
  );
};

const noteOn = (ignored: readonly Candidate[]): readonly string[] => {
  if (ignored.length === 0) return [];
  const events = ignored.reduce((sum, { events: count }) => sum + count, 0);
  const names = ignored.map(({ name }) => name);
  const what = events === 1 ? "1 event" : `${events} events`;
  return [`${what} of ${abridged(names, 3)} ignored: not client operations`];
};

/**
 * Assigns process numbers if the history has none. If invocations and completions alternate, all operations belong to
 * one process. Otherwise each operation gets its own process.
 */
const unnamed = (source: SourceText, events: readonly HistoryEvent[]): ClientEvents => {
  if (events.some(({ call }) => call !== undefined)) {
    // Each record holds a whole operation, so invocations and completions are already paired.
    const numbers = new Map(events.filter(({ type }) => type === "invoke").map((event, at) => [event, at]));
    const processes = events.map((event) => numbers.get(event.call ?? event)!);
    return { events, processes, names: new Map(), notes: [] };
  }
  const isWithoutCalls = events.every(({ type }) => type !== "invoke");
  const stray = events.find(({ type }, at) => (type === "invoke") !== (at % 2 === 0));
  if (!isWithoutCalls && stray !== undefined) {
    throw source.error(
      "expected the process of this event, found none: it is needed to match completions with calls",
      stray.offset,
    );
  }
  return { events, processes: events.map((_event, at) => (isWithoutCalls ? at : 0)), names: new Map(), notes: [] };
};

/** Drops the events of fault injectors, and assigns numbers to named clients. */
export const clientEvents = (source: SourceText, events: readonly HistoryEvent[]): ClientEvents => {
  const nameless = events.find(({ client }) => client === undefined);
  if (nameless !== undefined) {
    if (events.every(({ client }) => client === undefined)) return unnamed(source, events);
    throw source.error("expected the process of this event, found none", nameless.offset);
  }
  const candidates = candidatesOf(events);
  const all = new Set(candidates.values());
  const ignored = new Set([...all].filter((candidate) => !isClient(candidate, all)));
  let next = 0;
  for (const { number = -1 } of all) next = Math.max(next, number + 1);
  const numbers = new Map<Candidate, number>();
  const names = new Map<number, string>();
  for (const candidate of all) {
    if (ignored.has(candidate)) continue;
    const number = candidate.number ?? next++;
    numbers.set(candidate, number);
    if (candidate.number === undefined) names.set(number, candidate.name);
  }
  const kept = ignored.size === 0 ? events : events.filter(({ client }) => numbers.has(candidates.get(client)!));
  const processes = kept.map(({ client }) => numbers.get(candidates.get(client)!)!);
  return { events: kept, processes, names, notes: noteOn([...ignored]) };
};
