import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { bugSeeds } from "../../src/course/lab/catalog/bug-seeds.ts";
import { type Prepared, type RunSource, runOnce, searchedSource } from "../../src/tools/simulator/index.ts";

const file = fileURLToPath(new URL("known-seeds.json", import.meta.url));
/** `npm run known-seeds` sets this to the file in which the searches record their seeds. */
const collected = process.env["QUORATE_COLLECT_SEEDS"];

/** The product ships the seeds of a few rare bugs. The file has one of these only if the shipped seed is outdated. */
const seeds: { readonly [key: string]: number } = {
  ...bugSeeds,
  ...(collected === undefined && existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {}),
};

export const knownSeed = (key: string): number | undefined => seeds[key];

/**
 * Returns the first of `properties` that the known seed for `key` violates. Returns undefined if there is no such seed,
 * or if it no longer causes a violation. The caller then has to search.
 */
export const brokenAtKnownSeed = (
  prepared: Prepared,
  key: string,
  properties: readonly string[],
): string | undefined => {
  const seed = seeds[key];
  return seed === undefined ? undefined : brokenAt(prepared, searchedSource(seed), properties);
};

const brokenAt = (prepared: Prepared, source: RunSource, properties: readonly string[]): string | undefined =>
  properties.find((wanted) =>
    runOnce(prepared, source, { cover: "outside", stopAtViolation: wanted }).violations.some(
      ({ property }) => property === wanted,
    ),
  );

/** Records a seed that took several runs to find, provided that it reproduces the violation by itself. */
export const collectSeed = (
  prepared: Prepared,
  key: string,
  property: string,
  found: { readonly runs: number; readonly source: RunSource | undefined },
): void => {
  if (collected === undefined || found.runs < 5 || found.source?.kind !== "seed") return;
  const { seed } = found.source;
  if (brokenAt(prepared, searchedSource(seed), [property]) === undefined) return;
  appendFileSync(collected, `${JSON.stringify([key, seed])}\n`);
};
