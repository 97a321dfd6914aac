// A step of `npm run renew`: finds a run for each violation that theory expects in the matrix, and writes the seeds to
// src/course/lab/catalog/refutations.json. It keeps the seeds that still work.
import { writeFileSync } from "node:fs";
import { type Refutation, refutations, violatedAt } from "../src/course/lab/catalog/refutations.ts";
import { thrownId } from "../src/tools/checkers/properties/thrown-id.ts";
import { PropertyError, searchedSource } from "../src/tools/simulator/index.ts";
import { cpuSeconds } from "./cpu-seconds.ts";

/** The CPU time for one cell. */
const seconds = Number(process.env["QUORATE_REFUTATION_SECONDS"] ?? 10);

/** A seed without edits outlives changes of the harsh runs, and a stated property says more than an exception. */
const choosySeconds = 0.3;

const isPlain = (seed: number): boolean => {
  const source = searchedSource(seed);
  return source.kind === "seed" && source.edits.length === 0;
};

/** Cells in which a property can't read what a forger or a liar sent. `quorate run` fails there in the same way. */
const brokenProperties = new Map<string, string>();

const tryAt = (cell: Refutation, seed: number): string | undefined => {
  try {
    return violatedAt(cell, seed);
  } catch (thrown) {
    if (!(thrown instanceof PropertyError)) throw thrown;
    brokenProperties.set(cell.key, `seed ${seed}: ${thrown.message}`);
    return undefined;
  }
};

const search = (cell: Refutation): number | undefined => {
  const startedAt = cpuSeconds();
  for (let seed = 1; cpuSeconds() < startedAt + choosySeconds; seed++)
    if (isPlain(seed) && (tryAt(cell, seed) ?? thrownId) !== thrownId) return seed;
  for (let seed = 1; cpuSeconds() < startedAt + seconds; seed++) if (tryAt(cell, seed) !== undefined) return seed;
  return undefined;
};

const cells = refutations();
const seeds = Object.fromEntries(cells.map(({ key, seed }) => [key, seed]));
const save = (): void =>
  writeFileSync(
    new URL("../src/course/lab/catalog/refutations.json", import.meta.url),
    `${JSON.stringify(seeds, null, 2)}\n`,
  );

for (const [at, cell] of cells.entries()) {
  if (cell.seed !== undefined && tryAt(cell, cell.seed) !== undefined) continue;
  const seed = search(cell);
  seeds[cell.key] = seed;
  console.error(`${at + 1}/${cells.length} ${cell.key}: ${seed === undefined ? "not found" : `seed ${seed}`}`);
  save();
}
save();
const missing = cells.filter(({ key }) => seeds[key] === undefined).length;
console.log(`refutations: ${cells.length - missing} of ${cells.length} cells have their run.`);
for (const [key, text] of brokenProperties) console.error(`refutations: fix the property: ${key}, ${text}`);
if (brokenProperties.size > 0) process.exitCode = 1;
if (missing > 0) {
  console.error(`refutations: theory expects a violation in each model that is one step weaker than a scenario's own.
For each cell that was not found, add an entry to src/course/lab/catalog/theory-exceptions.ts:
\`noClaim\` with the reason why no property breaks, or \`needs\` with the settings that break one.
To search each cell for longer than ${seconds} s, set QUORATE_REFUTATION_SECONDS.`);
  process.exitCode = 1;
}
