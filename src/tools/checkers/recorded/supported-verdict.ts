/*
 * Turns a checker's verdict into the reported verdict. All checks of recorded histories go through this file. An
 * ambiguous history is checked several times: each guess about an unread field (unread-fields.ts) is combined with
 * every interpretation, or reading, of the other fields (other-readings.ts). A violation is confirmed only if it
 * remains under all of these combinations.
 */

import type { RecordedHistory } from "../formats/recorded-history.ts";
import { withNames } from "./client-names.ts";
import { clockNote, withUnreadValues } from "./counterexample-hints.ts";
import { ifObserved, type Roles } from "./observations.ts";
import { type Check, type OtherReading, underAllReadings } from "./other-readings.ts";
import { atLimit, type ReadingVerdict, type RecordedVerdict, undecided } from "./recorded-verdict.ts";
import { misplacedFailures } from "./unread-fields.ts";

/** How to check a history and its other readings. */
export interface Checking {
  /** Checks one reading of the history. The first call receives the history as it was parsed. */
  readonly run: Check;
  /** Called only after the first call of `run`. */
  roles(): Roles;
  readonly expired?: (() => boolean) | undefined;
  /** Additional readings that are specific to this model. */
  readonly readings?: readonly OtherReading[];
  /** A model-specific reason to report a history that holds as undecided. */
  whyUndecided?(check: Check): string | undefined;
}

/**
 * Wraps `run` so that it calls `onCut` if the time limit stops a check. The caller then knows that one reading of the
 * history remains unchecked.
 */
const beforeDeadline =
  ({ run, expired }: Checking, onCut: () => void): Check =>
  (history) => {
    const verdict = expired?.() === true ? atLimit("time limit exceeded") : run(history);
    if (verdict.verdict === "unknown" && expired?.() === true) onCut();
    return verdict;
  };

const outOfTime = ({ verdict }: RecordedVerdict): RecordedVerdict =>
  undecided(
    `the history ${verdict === "holds" ? "holds" : "is violated"} as it was read, but the time limit ended before its other readings were checked: raise --seconds, or list irrelevant fields in --ignore-fields`,
  );

/**
 * Checks the history under all readings and guesses. `verdict` is the final result. `asRead` is the verdict before any
 * doubt made it undecided.
 */
const afterDoubts = (
  history: RecordedHistory,
  checking: Checking,
): { readonly verdict: ReadingVerdict; readonly asRead: RecordedVerdict } => {
  let asRead = checking.run(history);
  if (asRead.verdict === "unknown")
    return { verdict: ifObserved(history, asRead, checking.roles(), checking.run), asRead };
  if (history.timeDoubt !== undefined) return { verdict: undecided(history.timeDoubt), asRead };
  const strict = asRead;
  let wasCut = false;
  const again = beforeDeadline(checking, () => {
    wasCut = true;
  });
  const check: Check = (one) =>
    underAllReadings(one, (read) => (read === history ? strict : again(read)), checking.readings);
  const unless = (verdict: RecordedVerdict, why: () => string | undefined): RecordedVerdict => {
    const reason = verdict.verdict === "holds" ? why() : undefined;
    return reason === undefined ? verdict : undecided(reason);
  };
  const found = unless(check(history), () => checking.whyUndecided?.(again));
  if (found.verdict === "violated") asRead = found;
  const observed = ifObserved(history, found, checking.roles(), check);
  const verdict = unless(observed, () => misplacedFailures(history, check));
  return { verdict: wasCut ? outOfTime(asRead) : verdict, asRead };
};

/**
 * Checks a history, and changes the verdict to undecided if it depends on an ambiguity or if nothing was tested. A
 * counterexample is then still returned, as `culpritAsRead`. The result's `notes` contain only notes on the
 * counterexample.
 */
export const supportedVerdict = (history: RecordedHistory, checking: Checking): RecordedVerdict => {
  const { verdict: found, asRead } = afterDoubts(history, checking);
  const { isAtLimit: _internal, ...reported } = found;
  const { notes: _replaced, ...verdict } = withNames(history, reported);
  const { culprit } = withNames(history, asRead);
  if (culprit === undefined) return verdict;
  const notes = history.timeDoubt === undefined ? clockNote(history) : [];
  return {
    ...verdict,
    [verdict.verdict === "violated" ? "culprit" : "culpritAsRead"]: withUnreadValues(history, culprit),
    ...(notes.length === 0 ? {} : { notes }),
  };
};
