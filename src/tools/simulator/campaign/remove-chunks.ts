/**
 * Tries all changes at once, and then retries the rejected ones in halves, quarters and so on. `works` tests a chunk of
 * changes. If it accepts the chunk, it must also apply it. No chunk is shorter than `lengthMin`.
 */
export const removeChunks = <T>(
  changes: readonly T[],
  works: (chunk: readonly T[]) => boolean,
  isExhausted: () => boolean,
  lengthMin = 1,
): void => {
  let untried = [...changes];
  for (let length = untried.length; length >= lengthMin && !isExhausted(); length = Math.floor(length / 2)) {
    const left: T[] = [];
    for (let from = 0; from < untried.length; from += length) {
      const chunk = untried.slice(from, from + length);
      if (isExhausted() || !works(chunk)) left.push(...chunk);
    }
    untried = left;
  }
};
