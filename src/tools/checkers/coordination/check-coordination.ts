import { counted } from "../../../model/text/numbers.ts";
import { HistoryError } from "../history.ts";
import type { Outcome } from "../properties/verdict.ts";
import { type GuaranteeId, guarantees, type RecordCase } from "./guarantees.ts";
import { checkLeases } from "./lease-checks.ts";
import { checkLocks } from "./lock-checks.ts";
import { type CoordinationRecord, recordsBy } from "./records.ts";
import { checkWatches, type WatchBehind } from "./watch-checks.ts";

/** The verdict on one guarantee. It is unknown if the history contains no case to which the guarantee applies. */
export interface CoordinationVerdict {
  readonly id: GuaranteeId;
  readonly title: string;
  readonly kind: Outcome;
  /** The number of cases checked. */
  readonly checked: number;
  /** The first violation, or why the verdict is unknown. */
  readonly why?: string;
  /** What the check could not cover. */
  readonly note?: string;
}

/**
 * Describes the watches that fell behind. This is a note and not a violation, because the records do not say when a
 * watch was cancelled.
 */
const noteOn = ([first, ...others]: readonly WatchBehind[]): Pick<CoordinationVerdict, "note"> => {
  if (first === undefined) return {};
  const more = others.length === 0 ? "" : `, and ${others.length} more fell behind`;
  return {
    note: `watch ${JSON.stringify(first.watch)} never reached ${counted(first.unreached, "later write")}${more}`,
  };
};

/**
 * Checks the guarantees of watches, leases and locks against what clients recorded. Only changes that were acknowledged
 * or seen by some watch are known, so only those can be reported as missed.
 *
 * @throws HistoryError unless each watch with events was started exactly once.
 */
export const checkCoordination = (records: readonly CoordinationRecord[]): readonly CoordinationVerdict[] => {
  const starts = recordsBy(records, "watch", ({ watch }) => watch);
  for (const record of records)
    if (record.kind === "events" && starts.get(record.watch)?.length !== 1)
      throw new HistoryError(`watch ${JSON.stringify(record.watch)} needs exactly one record of the kind "watch"`);
  const counts = new Map<GuaranteeId, number>();
  const violations = new Map<GuaranteeId, string>();
  const recordCase: RecordCase = (id, holds, why) => {
    counts.set(id, (counts.get(id) ?? 0) + 1);
    if (!holds && !violations.has(id)) violations.set(id, why());
  };
  const behind = checkWatches(records, recordCase);
  for (const check of [checkLeases, checkLocks]) check(records, recordCase);
  return (Object.keys(guarantees) as GuaranteeId[]).map((id) => {
    const verdict = {
      id,
      title: guarantees[id],
      checked: counts.get(id) ?? 0,
      ...(id === "WATCH3" ? noteOn(behind) : {}),
    };
    const why = violations.get(id);
    if (why !== undefined) return { ...verdict, kind: "violated", why };
    return verdict.checked > 0
      ? { ...verdict, kind: "holds" }
      : { ...verdict, kind: "unknown", why: "the history has nothing to check it on" };
  });
};
