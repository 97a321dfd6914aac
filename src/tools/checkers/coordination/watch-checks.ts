import type { RecordCase } from "./guarantees.ts";
import { ascending, type CoordinationRecord, type RecordOf, recordsBy } from "./records.ts";

/**
 * The known changes of one revision, by key. `witness` names the first watch that saw the change; it is null if the
 * change is known from an acknowledged write.
 */
interface Known {
  readonly changes: Map<string, { readonly value: string | null; readonly witness: string | null }>;
  /** True if an acknowledged write lists all changes of the revision. */
  readonly isWhole: boolean;
}

type Revision = number | bigint;

const later = (a: Revision, b: Revision): Revision => (a < b ? b : a);

const quoted = JSON.stringify;

/** Collects the changes of each revision, from acknowledged writes and from the events of watches. */
const knownRevisions = (records: readonly CoordinationRecord[], recordCase: RecordCase): Map<Revision, Known> => {
  const known = new Map<Revision, Known>();
  for (const [revision, writes] of recordsBy(records, "write", (write) => write.revision)) {
    if (writes.length > 1) recordCase("WATCH5", false, () => `two writes were acknowledged with revision ${revision}`);
    known.set(revision, {
      changes: new Map(writes[0]!.changes.map(({ key, value }) => [key, { value, witness: null }])),
      isWhole: true,
    });
  }
  for (const [watch, batches] of recordsBy(records, "events", (batch) => batch.watch))
    for (const { revision, key, value } of batches.flatMap(({ events }) => events)) {
      if (!known.has(revision)) known.set(revision, { changes: new Map(), isWhole: false });
      const { changes, isWhole } = known.get(revision)!;
      if (!isWhole && !changes.has(key)) changes.set(key, { value, witness: watch });
      else
        recordCase(
          "WATCH5",
          changes.get(key)?.value === value,
          () =>
            `watch ${quoted(watch)} got ${quoted(key)} = ${quoted(value)} at revision ${revision}, which ${isWhole ? "the write" : "another event"} of that revision contradicts`,
        );
    }
  return known;
};

/** Checks the order, uniqueness and atomicity of one watch's events. Returns them as "revision key" strings. */
const checkBatches = (
  { watch, prefix, fromRevision }: RecordOf<"watch">,
  batches: readonly RecordOf<"events">[],
  recordCase: RecordCase,
): Set<string> => {
  const seen = new Set<string>();
  let last: Revision = 0;
  let complete: Revision = 0;
  for (const batch of batches) {
    const lastOfEarlier = last;
    for (const { revision, key } of batch.events) {
      const got = (how: string) => () => `watch ${quoted(watch)} got ${quoted(key)} of revision ${revision} ${how}`;
      const isNew = !seen.has(`${revision} ${key}`);
      recordCase("WATCH2", isNew, got("twice"));
      if (!isNew) continue;
      seen.add(`${revision} ${key}`);
      recordCase(
        "WATCH1",
        revision === last || revision > later(last, complete),
        got(`after revision ${later(last, complete)}`),
      );
      recordCase(
        "WATCH4",
        revision !== lastOfEarlier && revision <= batch.revision,
        got("in a batch without the whole revision"),
      );
      if (revision < fromRevision || !key.startsWith(prefix)) recordCase("WATCH5", false, got("without watching it"));
      last = revision;
    }
    complete = later(complete, batch.revision);
  }
  return seen;
};

/** A watch, and the number of known revisions of its keys that came after its last batch. */
export interface WatchBehind {
  readonly watch: string;
  readonly unreached: number;
}

/**
 * Returns a function that, given a key prefix and a start index, counts the revisions from that index on that change a
 * key with the prefix.
 */
const revisionCounter = (
  revisions: readonly Revision[],
  known: Map<Revision, Known>,
): ((prefix: string, from: number) => number) => {
  const countsOf = new Map<string, Int32Array>();
  return (prefix, from) => {
    if (from >= revisions.length) return 0;
    let counts = countsOf.get(prefix);
    if (counts === undefined) {
      counts = new Int32Array(revisions.length + 1);
      for (let at = revisions.length - 1; at >= 0; at--) {
        const isWatched = [...known.get(revisions[at]!)!.changes.keys()].some((key) => key.startsWith(prefix));
        counts[at] = counts[at + 1]! + (isWatched ? 1 : 0);
      }
      countsOf.set(prefix, counts);
    }
    return counts[from]!;
  };
};

/**
 * Checks every watch against the acknowledged writes and against the other watches. Returns the watches that fell
 * behind.
 */
export const checkWatches = (
  records: readonly CoordinationRecord[],
  recordCase: RecordCase,
): readonly WatchBehind[] => {
  const known = knownRevisions(records, recordCase);
  const revisions = [...known.keys()].sort(ascending);
  const batchesOf = recordsBy(records, "events", ({ watch }) => watch);
  const countFrom = revisionCounter(revisions, known);
  const behind: WatchBehind[] = [];
  let first = 0;
  for (const start of records
    .filter((record) => record.kind === "watch")
    .sort((a, b) => ascending(a.fromRevision, b.fromRevision))) {
    const { watch, prefix, fromRevision } = start;
    const batches = batchesOf.get(watch) ?? [];
    const seen = checkBatches(start, batches, recordCase);
    const until = batches.reduce((most: Revision, { revision }) => later(most, revision), 0);
    while (first < revisions.length && revisions[first]! < fromRevision) first++;
    let at = first;
    for (; at < revisions.length && revisions[at]! <= until; at++) {
      const revision = revisions[at]!;
      for (const [key, { witness }] of known.get(revision)!.changes)
        if (key.startsWith(prefix) && witness !== watch)
          recordCase(
            "WATCH3",
            seen.has(`${revision} ${key}`),
            () => `watch ${quoted(watch)} reached revision ${until} without ${quoted(key)} of revision ${revision}`,
          );
    }
    const unreached = countFrom(prefix, at);
    if (unreached > 0) behind.push({ watch, unreached });
  }
  return behind.sort((a, b) => b.unreached - a.unreached);
};
