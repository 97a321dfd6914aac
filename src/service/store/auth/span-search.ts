import type { Bytes } from "../kv/bytes.ts";
import { liesIn, type Span } from "../kv/span.ts";

/** Ascending, with a gap between any two. */
export type Spans = readonly Span[];

/**
 * The index at which the last search ended. Consecutive requests mostly fall into one span, so that span is tried first
 * (`npm run bench -- roles`). The index is only a hint into the caller's own spans, so no result depends on it.
 */
let lastAt = 0;

/** The span that contains a key. */
export const spanAround = (spans: Spans, key: Bytes): Span | undefined => {
  const guess = spans[lastAt];
  if (guess !== undefined && liesIn(key, guess)) return guess;
  let low = 0;
  let high = spans.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (spans[middle]!.from <= key) low = middle + 1;
    else high = middle;
  }
  if (low === 0) return undefined;
  lastAt = low - 1;
  const span = spans[lastAt]!;
  return liesIn(key, span) ? span : undefined;
};
