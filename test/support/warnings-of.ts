/** The process warnings that a function emits. Waiting for one instead would hang if there is none. */
export const warningsOf = async (act: () => unknown): Promise<readonly Error[]> => {
  const warnings: Error[] = [];
  const collect = (warning: Error): void => void warnings.push(warning);
  process.on("warning", collect);
  try {
    await act();
    // Node emits a warning on the next tick.
    await new Promise((resolve) => setImmediate(resolve));
    return warnings;
  } finally {
    process.off("warning", collect);
  }
};
