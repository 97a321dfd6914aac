import type { RecordCase } from "./guarantees.ts";
import { type CoordinationRecord, type RecordOf, recordsBy } from "./records.ts";

/**
 * The known changes of one revision, by key. `witness` names the first watch that saw the change; it is null if the
 * change is known from an acknowledged write.
 */
interface Known {
  readonly changes: Map<string, { readonly value: string | null; readonly witness: string | null }>;
  /** True if an acknowledged write lists all changes of the revision. */
  readonly isWhole: boolean;
}

const quoted = JSON.stringify;

/** Collects the changes of each revision, from acknowledged writes and from the events of watches. */
const knownRevisions = (records: readonly CoordinationRecord[], recordCase: RecordCase): Map<number, Known> => {
  const known = new Map<number, Known>();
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
  let last = 0;
  let complete = 0;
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
        revision === last || revision > Math.max(last, complete),
        got(`after revision ${Math.max(last, complete)}`),
      );
      recordCase(
        "WATCH4",
        revision !== lastOfEarlier && revision <= batch.revision,
        got("in a batch without the whole revision"),
      );
      if (revision < fromRevision || !key.startsWith(prefix)) recordCase("WATCH5", false, got("without watching it"));
      last = revision;
    }
    complete = Math.max(complete, batch.revision);
  }
  return seen;
};

/** Checks every watch against the acknowledged writes and against the other watches. */
export const checkWatches = (records: readonly CoordinationRecord[], recordCase: RecordCase): void => {
  const known = knownRevisions(records, recordCase);
  const revisions = Float64Array.from(known.keys()).sort();
  const batchesOf = recordsBy(records, "events", ({ watch }) => watch);
  let first = 0;
  for (const start of records
    .filter((record) => record.kind === "watch")
    .sort((a, b) => a.fromRevision - b.fromRevision)) {
    const { watch, prefix, fromRevision } = start;
    const batches = batchesOf.get(watch) ?? [];
    const seen = checkBatches(start, batches, recordCase);
    const until = batches.reduce((most, { revision }) => Math.max(most, revision), 0);
    while (first < revisions.length && revisions[first]! < fromRevision) first++;
    for (const revision of revisions.subarray(first)) {
      if (revision > until) break;
      for (const [key, { witness }] of known.get(revision)!.changes)
        if (key.startsWith(prefix) && witness !== watch)
          recordCase(
            "WATCH3",
            seen.has(`${revision} ${key}`),
            () => `watch ${quoted(watch)} reached revision ${until} without ${quoted(key)} of revision ${revision}`,
          );
    }
  }
};
