import type { Slice } from "../../replication/state-machine.ts";

/** Makes the chunk of a section that starts at a position, and returns the next position, or null after the last. */
export type Section = (from: string) => Slice;

/** Separates the number of a section from the position within it. No key contains this character. */
const separator = "\u0100";

/** The next chunk of a snapshot that consists of `count` sections. */
export const sliceOfSections = (count: number, sectionAt: (index: number) => Section, cursor: string | null): Slice => {
  const [number = "0", from = ""] = cursor?.split(separator) ?? [];
  const index = Number(number);
  const { chunk, next } = sectionAt(index)(from);
  if (next !== null) return { chunk, next: `${index}${separator}${next}` };
  return { chunk, next: index + 1 < count ? `${index + 1}${separator}` : null };
};
