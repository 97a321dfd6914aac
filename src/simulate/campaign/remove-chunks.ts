/**
 * Tries all changes at once, then the rejected ones in halves, quarters and so on. `works` applies a chunk that it
 * accepts.
 */
export const removeChunks = <T>(
  changes: readonly T[],
  works: (chunk: readonly T[]) => boolean,
  isExhausted: () => boolean,
): void => {
  let untried = [...changes];
  for (let length = untried.length; length >= 1 && !isExhausted(); length = Math.floor(length / 2)) {
    const left: T[] = [];
    for (let from = 0; from < untried.length; from += length) {
      const chunk = untried.slice(from, from + length);
      if (isExhausted() || !works(chunk)) left.push(...chunk);
    }
    untried = left;
  }
};
