import type { HistoryEvent } from "./history-event.ts";
import type { SourceFile } from "./source-text.ts";

interface Span {
  readonly first: number;
  readonly last: number;
}

const spansOf = (events: readonly HistoryEvent[]): ReadonlyMap<unknown, Span> => {
  const spans = new Map<unknown, Span>();
  for (const { client, atMs = Number.NaN } of events) {
    const { first, last } = spans.get(client) ?? { first: atMs, last: atMs };
    spans.set(client, { first: Math.min(first, atMs), last: Math.max(last, atMs) });
  }
  return spans;
};

/** Whether the same client id is active in two files at the same time. */
const overlap = (parts: readonly (readonly HistoryEvent[])[]): boolean => {
  const known = new Map<unknown, Span[]>();
  for (const events of parts) {
    for (const [client, span] of spansOf(events)) {
      const others = known.get(client) ?? [];
      if (others.some(({ first, last }) => first < span.last && span.first < last)) return true;
      known.set(client, [...others, span]);
    }
  }
  return false;
};

/**
 * Concatenates the events of all files. A client id that appears in several files denotes one client if its time spans
 * are disjoint, as in rotated logs. If any spans overlap, every id is qualified with its file name.
 */
export const separateClients = (
  files: readonly SourceFile[],
  parts: readonly (readonly HistoryEvent[])[],
): readonly HistoryEvent[] => {
  if (overlap(parts)) {
    for (const [at, events] of parts.entries()) {
      for (const event of events) {
        const { client } = event;
        // Mutation is safe, because nothing else holds these events.
        if (client !== undefined) (event as { client: unknown }).client = `${String(client)} of ${files[at]!.name}`;
      }
    }
  }
  return parts.flat();
};
