/**
 * Fails where two values are not the same. What is reported of a failure is made only then: comparisons by the ten thousand
 * would spend most of their time on words that are never read.
 */
export const agree = (found: unknown, expected: unknown, told: () => string): void => {
  if (found !== expected) throw new Error(`${String(found)} instead of ${String(expected)}, ${told()}`);
};
