// Finds out at the start whether replaying the log could change rights.
import type { Entry as RaftEntry } from "../../consensus/raft/messages.ts";
import type { Raft } from "../../consensus/raft/raft.ts";
import { type CommandRun, commandsOf, type Entry } from "../../replication/entry.ts";
import { isAccessCommand } from "../../store/auth/access-shapes.ts";
import type { StoredAccess } from "../requests/rights-gate.ts";

const changesAccess = (run: CommandRun): boolean => {
  const { buffer, byteOffset, length } = run.commands;
  // Search the bytes first, since decoding every command would slow the start down.
  if (!Buffer.from(buffer, byteOffset, length).includes("access")) return false;
  return commandsOf(run, true)?.some(isAccessCommand) === true;
};

const isAboutAccess = (entry: RaftEntry<unknown>): boolean => {
  const command = entry.kind === "command" ? (entry.command as Entry) : null;
  return command?.kind === "execute" && command.runs.some(changesAccess);
};

/**
 * Wraps Raft, so that at boot it reports whether its log may change access rights. The report has no effect on the
 * protocol.
 */
export const reportingAccess = (
  raft: Raft<unknown, unknown>,
  report: (stored: StoredAccess) => void,
): Raft<unknown, unknown> => ({
  ...raft,
  start(s, io) {
    raft.start!(s, io);
    const { entries } = io.disk;
    // If the replica may have lost entries, assume that they changed rights.
    let hasChanges = s.doubt !== undefined;
    for (let index = entries.end - 1; index > s.lastIncludedIndex && index >= entries.first && !hasChanges; index--)
      hasChanges = isAboutAccess(entries.at(index));
    report({ snapshotIndex: s.lastIncludedIndex, hasChanges });
  },
});
