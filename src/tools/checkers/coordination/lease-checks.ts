import type { RecordCase } from "./guarantees.ts";
import { type CoordinationRecord, recordsBy } from "./records.ts";

const earliest = (timesMs: readonly number[]): number =>
  timesMs.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);

/** Checks each read of a lease against its renewals and revocations, and against the other reads. */
export const checkLeases = (records: readonly CoordinationRecord[], recordCase: RecordCase): void => {
  const renewalsOf = recordsBy(records, "lease renewed", ({ lease }) => `${lease}`);
  const revocationsOf = recordsBy(records, "lease revoked", ({ lease }) => `${lease}`);
  for (const [lease, all] of recordsBy(records, "lease seen", (read) => `${read.lease}`)) {
    const renewals = renewalsOf.get(lease) ?? [];
    // A read that finds no lease proves nothing until the lease is known to have been granted.
    const existedMs = earliest([...renewals, ...all.filter(({ alive }) => alive)].map(({ endMs }) => endMs));
    const reads = all.filter(({ alive, startMs }) => alive || startMs >= existedMs);
    const revokedMs = earliest((revocationsOf.get(lease) ?? []).map(({ startMs }) => startMs));
    const promisedMs = -earliest(renewals.map(({ startMs, ttlMs }) => -(startMs + ttlMs)));
    const endedMs = earliest(reads.filter(({ alive }) => !alive).map(({ endMs }) => endMs));
    for (const { alive, startMs, endMs, overdue } of reads) {
      if (renewals.length > 0 && endMs < revokedMs)
        recordCase(
          "LEASE1",
          alive || endMs >= promisedMs,
          () => `lease ${lease} was gone at ${endMs} ms, but was promised until ${promisedMs} ms`,
        );
      if (overdue === true)
        recordCase("LEASE3", !alive, () => `lease ${lease} was abandoned, and still alive at ${startMs} ms`);
    }
    for (const record of [...reads, ...renewals].filter(({ startMs }) => startMs > endedMs))
      recordCase(
        "LEASE2",
        record.kind === "lease seen" && !record.alive,
        () => `lease ${lease} was gone at ${endedMs} ms, and alive after ${record.startMs} ms`,
      );
  }
};
