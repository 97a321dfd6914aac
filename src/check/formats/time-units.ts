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

/** Files of one run end at similar times, so their ratio is within this factor of the ratio of their units. */
const tolerance = 2;

/** Says if the timestamps of two files seem to have different units. Merging by time would put one after the other. */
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
