import type { Repair } from "../../consensus/raft/index.ts";

const texts: Readonly<Record<Repair, string>> = {
  "last write": "can't read its last write, and waits for a leader to rule out a loss",
  log: "has lost synced log entries, and needs them from a leader",
  files:
    "has damaged files, and needs new ones from a voter of release 0.4.0 or later whose files are whole. If only a learner has them, promote it. If no replica does, restore a snapshot",
};

/**
 * Describes a repair, as a phrase that follows the replica's name. A newer release may report a repair that this
 * release doesn't know.
 */
export const repairText = (repair: Repair): string => texts[repair] ?? "repairs its disk";
