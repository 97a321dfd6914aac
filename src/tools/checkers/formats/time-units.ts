/** A file, and the largest of its timestamps. */
export interface FileTime {
  readonly name: string;
  readonly largestMs: number;
}

const factors = [
  [1e3, "1,000"],
  [1e6, "1,000,000"],
  [1e9, "1,000,000,000"],
] as const;

/**
 * The files of one run end at similar times. The ratio of their largest timestamps is therefore the ratio of their
 * units, to within this factor.
 */
const tolerance = 2;

/**
 * Returns a warning if two files seem to use different time units. Merging them by timestamp would put one file
 * entirely after the other.
 */
export const timeUnitsDoubt = (files: readonly FileTime[]): string | undefined => {
  const [latest, ...others] = files.toSorted((a, b) => b.largestMs - a.largestMs);
  for (const { name, largestMs } of others) {
    const ratio = latest!.largestMs / largestMs;
    const [, factor] = factors.find(([one]) => ratio > one / tolerance && ratio < one * tolerance) ?? [];
    if (factor !== undefined)
      return `the times in ${latest!.name} are about ${factor} times those in ${name}: record all times in one unit; if they have one, join the files and give --order time`;
  }
  return undefined;
};
