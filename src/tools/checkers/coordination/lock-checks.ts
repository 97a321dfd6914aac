import type { RecordCase } from "./guarantees.ts";
import { ascending, type CoordinationRecord, recordsBy } from "./records.ts";

const neighbours = <T>(items: readonly T[]): (readonly [T, T])[] =>
  items.slice(1).map((item, at) => [items[at]!, item]);

/** Checks that each lock's holders do not overlap, and that fencing tokens increase over time and over revisions. */
export const checkLocks = (records: readonly CoordinationRecord[], recordCase: RecordCase): void => {
  for (const [name, holds] of recordsBy(records, "lock held", (hold) => JSON.stringify(hold.name)))
    for (const [before, { token, startMs }] of neighbours(
      holds.sort((a, b) => a.startMs - b.startMs || a.endMs - b.endMs || ascending(a.token, b.token)),
    )) {
      recordCase(
        "LOCK1",
        before.endMs <= startMs,
        () =>
          `lock ${name} was held with token ${before.token} until ${before.endMs} ms, and with token ${token} from ${startMs} ms`,
      );
      recordCase(
        "LOCK2",
        before.token < token,
        () => `lock ${name} passed from token ${before.token} to token ${token}`,
      );
    }
  for (const [name, writes] of recordsBy(records, "fenced write", (write) => JSON.stringify(write.name)))
    for (const [before, { token, revision }] of neighbours(writes.sort((a, b) => ascending(a.revision, b.revision))))
      if (token !== before.token)
        recordCase(
          "LOCK3",
          before.token < token,
          () =>
            `lock ${name}: token ${token} wrote revision ${revision}, after token ${before.token} wrote revision ${before.revision}`,
        );
};
