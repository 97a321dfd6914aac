export const median = (values: readonly number[]): number =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)]!;

/** Runs `work` and measures its CPU time, including the GC and compiler threads. */
export const withProcessorTime = <Result>(work: () => Result): { readonly result: Result; readonly ms: number } => {
  const before = process.cpuUsage();
  const result = work();
  const { user, system } = process.cpuUsage(before);
  return { result, ms: (user + system) / 1_000 };
};
