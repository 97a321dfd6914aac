/*
 * The one path from a checker's verdict to the reported one. Each guess about an unread field is checked under all
 * readings of the fields that were read, so a violation is confirmed only if it survives all doubts together.
 */

import type { RecordedHistory } from "../formats/recorded-history.ts";
import { withNames } from "./client-names.ts";
import { clockNote, withUnreadValues } from "./counterexample-hints.ts";
import { ifObserved, type Roles } from "./observations.ts";
import { type Check, type OtherReading, underAllReadings } from "./other-readings.ts";
import { type RecordedVerdict, undecided } from "./recorded-verdict.ts";
import { misplacedFailures } from "./unread-fields.ts";

/** How to check a history and its other readings. */
export interface Checking {
  /** Is called with the history as it was read first. */
  readonly run: Check;
  /** Is called after the first run. */
  roles(): Roles;
  readonly expired?: (() => boolean) | undefined;
  /** The readings that only this model has. */
  readonly readings?: readonly OtherReading[];
  /** The model's own reason why a history that holds is undecided. */
  whyUndecided?(check: Check): string | undefined;
}

/** A check that the deadline cuts short shows nothing about the doubt that it tests, so `onCut` learns of it. */
const beforeDeadline =
  ({ run, expired }: Checking, onCut: () => void): Check =>
  (history) => {
    const verdict = expired?.() === true ? undecided("time limit exceeded") : run(history);
    if (verdict.verdict === "unknown" && expired?.() === true) onCut();
    return verdict;
  };

const outOfTime = ({ verdict }: RecordedVerdict): RecordedVerdict =>
  undecided(
    `the history ${verdict === "holds" ? "holds" : "is violated"} as it was read, but the time limit ended before its other readings were checked: raise --seconds, or list irrelevant fields in --ignore-fields`,
  );

/** Returns the verdict after all doubts, and the last one before it that was definite. */
const afterDoubts = (
  history: RecordedHistory,
  checking: Checking,
): { readonly verdict: RecordedVerdict; readonly asRead: RecordedVerdict } => {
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
 * Checks a history, and makes the verdict undecided if the history does not support it. A counterexample is kept even
 * then. The notes of the result are those on the counterexample.
 */
export const supportedVerdict = (history: RecordedHistory, checking: Checking): RecordedVerdict => {
  const { verdict: found, asRead } = afterDoubts(history, checking);
  const { notes: _replaced, ...verdict } = withNames(history, found);
  const { culprit } = withNames(history, asRead);
  if (culprit === undefined) return verdict;
  const notes = history.timeDoubt === undefined ? clockNote(history) : [];
  return {
    ...verdict,
    [verdict.verdict === "violated" ? "culprit" : "culpritAsRead"]: withUnreadValues(history, culprit),
    ...(notes.length === 0 ? {} : { notes }),
  };
};
