import type { Verdict } from "../../tools/checkers/index.ts";
import { audited } from "../../tools/reports/audit/audit.ts";
import { randomSearch } from "../../tools/reports/random-search.ts";
import { occurrenceLines } from "../../tools/reports/text/occurrences-text.ts";
import { type Prepared, shrink } from "../../tools/simulator/index.ts";
import { type RunRequest, sourceOf, withSource } from "./run-request.ts";

/** The runs after the first violation. They may find another violation that shrinks to a shorter run. */
const runsAfterFirst = 20;
const runsDefault = 1_000;
const shrinkRunsMax = 1_000;

/** What many random runs say about each property, and the shortest run that violates one. */
export interface Search {
  readonly found: RunRequest | null;
  readonly runs: number;
  readonly verdicts: readonly Verdict[];
  /** Sentences on what happened in the runs, and what never did. */
  readonly happened: readonly string[];
}

/** Looks for a run that violates the property of the request (any if it names none) and shortens it. */
export const findViolation = (
  prepared: Prepared,
  request: RunRequest,
  isOver: () => boolean,
  shrinkExpired: () => boolean,
  runsMax: number = runsDefault,
): Search => {
  const { violates, seed } = request;
  const plain = randomSearch(prepared, {
    seed,
    runs: runsMax,
    shrinkRunsMax,
    ...(violates === undefined ? {} : { first: violates }),
    until: { isWanted: (property) => violates === undefined || property === violates, runsAfter: runsAfterFirst },
    expired: isOver,
    shrinkExpired,
  });
  const result = audited(plain, prepared, { seed, runs: plain.runs });
  const { counterexamples, verdicts, runs } = result;
  const all = [...counterexamples];
  const best = all.find(([property]) => property === violates) ?? all[0];
  const found = best === undefined ? null : withSource({ ...request, violates: best[0] }, best[1].source);
  return { found, runs, verdicts, happened: occurrenceLines(result, true) };
};

/** Shrinks a run that violates the property named in its request. */
export const minimized = (prepared: Prepared, request: RunRequest, expired: () => boolean): RunRequest => {
  const shortest = shrink(prepared, sourceOf(request), request.violates!, { runsMax: shrinkRunsMax, expired }, {});
  return shortest === undefined ? request : withSource(request, shortest.source);
};
