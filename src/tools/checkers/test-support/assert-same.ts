/**
 * Throws unless two values are identical. The context is built only on failure, because differential tests make tens of
 * thousands of comparisons.
 */
export const assertSame = (found: unknown, expected: unknown, context: () => string): void => {
  if (found !== expected) throw new Error(`${String(found)} instead of ${String(expected)}, ${context()}`);
};
