import type { ReplicaStatus } from "../../replication/index.ts";

type Repair = NonNullable<ReplicaStatus["repair"]>;

const texts: Readonly<Record<Repair, string>> = {
  "last write": "can't read its last write, and waits for a leader to rule out a loss",
  log: "has lost synced log entries, and needs them from a leader",
  files:
    'has damaged files, and needs new ones from a voter whose files are whole. If there is such a voter, the repair is automatic. Otherwise see "When a replica needs you" in docs/store/disks.md',
  rewrite: "is replacing a damaged file, from a copy or from memory",
};

/**
 * Describes a repair, as a phrase that follows the replica's name. A newer release may report a repair that this
 * release doesn't know.
 */
export const repairText = (repair: Repair): string => texts[repair] ?? "repairs its disk";
