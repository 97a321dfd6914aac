import { type CoordinationVerdict, checkLinearizability, specifications } from "quorate/check";
import type { HistoryRecorder, Input, Output } from "./history-recorder.ts";
import type { Load } from "./register-load.ts";

/** The contents of the store at the end of a run. */
export interface FinalState {
  readonly revision: number;
  readonly values: ReadonlyMap<string, string>;
  readonly versions: ReadonlyMap<string, number>;
}

export interface Findings {
  readonly violations: readonly string[];
  readonly unknowns: readonly string[];
}

const checkMsMax = 120_000;

/** Checks the history recorded so far for linearizability. */
export const checkHistory = (
  recorder: HistoryRecorder,
  msMax: number,
): ReturnType<typeof checkLinearizability<unknown, Input, Output>> => {
  const until = performance.now() + msMax;
  return checkLinearizability(recorder.history(), specifications.keyValue<string>(), {
    expired: () => performance.now() > until,
  });
};

/** Checks that acknowledged writes have distinct revisions, and that the final revision matches the write count. */
const countWrites = (
  { revisions, unknownWrites, otherRevisions }: Load,
  { revision }: FinalState,
): readonly string[] => {
  const violations: string[] = [];
  const shared = [...revisions].find(([, count]) => count > 1);
  if (shared !== undefined)
    violations.push(`revision ${shared[0]} was given to ${shared[1]} writes: all but one are lost`);
  const beyond = [...revisions.keys()].find((given) => given > revision);
  if (beyond !== undefined)
    violations.push(`a write acknowledged at revision ${beyond} is lost: the final revision is ${revision}`);
  const applied = revision - otherRevisions;
  if (applied > revisions.size + unknownWrites)
    violations.push(
      `${applied} writes were applied, but only ${revisions.size} were acknowledged and ${unknownWrites} have an unknown outcome: some were duplicated`,
    );
  return violations;
};

/** Checks the version of each journal key against the number of writes that its caller counted. */
const countJournals = ({ journals }: Load, { versions }: FinalState): readonly string[] =>
  journals.flatMap(({ key, acknowledged, unknown }) => {
    const version = versions.get(key) ?? 0;
    if (version < acknowledged)
      return [`${key}: ${acknowledged} writes were acknowledged, but only ${version} were applied: some are lost`];
    if (version > acknowledged + unknown)
      return [`${key}: ${acknowledged + unknown} writes were sent, but ${version} were applied: some were duplicated`];
    return [];
  });

/** Checks for lost and duplicated writes, and checks the history for linearizability. */
export const verdictOf = (recorder: HistoryRecorder, load: Load, final: FinalState): Findings => {
  const empty = load.emptyReads.map((key) => `${key} was read as absent after an acknowledged write`);
  const violations = [...countWrites(load, final), ...countJournals(load, final), ...empty];
  const verdict = checkHistory(recorder, checkMsMax);
  if (verdict.verdict === "violated") violations.push(`the history is not linearizable: ${verdict.culprit.sentence}`);
  return { violations, unknowns: verdict.verdict === "unknown" ? [`linearizability: ${verdict.reason}`] : [] };
};

/** Formats the watch, lease and lock verdicts of the given kind. */
export const guaranteeTexts = (
  verdicts: readonly CoordinationVerdict[],
  wanted: CoordinationVerdict["kind"],
): readonly string[] =>
  verdicts.filter(({ kind }) => kind === wanted).map(({ id, title, why }) => `${title} (${id}): ${why}`);
