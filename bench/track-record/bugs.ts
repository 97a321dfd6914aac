import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../support/system-costs.ts";

/** A row of test/track-record/bugs.json. */
export interface Bug {
  /** An issue or a pull request on GitHub, as `owner/repository#number`. */
  readonly report: string;
  readonly package: string;
  readonly affected: string;
  readonly current: string;
  /** The name of a file in `systems`, without `.system.mjs`. */
  readonly system: string;
  readonly summary: string;
  /** The maintainers have fixed or acknowledged it, or it was reproduced outside of the simulator. */
  readonly confirmedBy: "maintainers" | "reproduction";
  /** The system's budget of faults, unless it has the default one. */
  readonly faults?: string;
  /** A regular expression for the violation that shows this bug. */
  readonly clause: string;
  /** False for a miss: the search from seed 1 finds nothing in `runsMax` runs, but that of `moreFaults` does. */
  readonly isFound: boolean;
  readonly isInCurrent: boolean;
}

export const sources = join(root, "test", "track-record");

export const bugs: readonly Bug[] = JSON.parse(readFileSync(join(sources, "bugs.json"), "utf8"));

/** The length of one search. */
export const runsMax = 200;

/** The length of the search in the current version. */
export const currentRuns = 60;

export const systemText = ({ system }: Bug): string =>
  readFileSync(join(sources, "systems", `${system}.system.mjs`), "utf8");

/** The name of a version in test/track-record/package.json. */
export const aliasOf = (name: string, version: string): string =>
  `${name.replace("@", "").replace("/", "-")}-${version}`;
