/*
 * A snapshot with files is cheap to take and expensive to send. If each snapshot discarded the log before it, a
 * follower that paused for a second would need all files, and a follower that has just received them would need them
 * again. So the leader keeps the entries that a follower lacks, as long as sending them is cheaper than sending the
 * files.
 */
import type { SnapshotFiles } from "../../../model/files/checked-file.ts";
import type { Progress, RaftIO, RaftState } from "./raft-state.ts";
import type { LogIndex } from "./replicated-log.ts";

/** The most bytes of log that are kept for a follower that may never return. A restart has to read all of them. */
const absentBytesMax = 268_435_456;

/** Called for each snapshot with files. Returns the first entry to keep, which is at most `first`. */
export const firstForFollowers = (
  s: RaftState,
  io: RaftIO,
  files: SnapshotFiles,
  index: LogIndex,
  first: LogIndex,
): LogIndex => {
  const filesBytes = files.heads.reduce((sum, { length }) => sum + length, 0);
  const bytes = s.appliedBytes ?? 0;
  const marks = [...(s.logMarks ?? []), { index, bytes }];
  const firstFor = (progress: Progress): LogIndex => {
    const held =
      progress.transfer?.snapshot.head.lastIncludedIndex ?? Math.max(progress.matchIndex, progress.installs ?? 0);
    if (held + 1 >= first && progress.transfer === null) delete progress.installs;
    const bytesMax = progress.installs === undefined ? Math.min(filesBytes / 2, absentBytesMax) : 2 * filesBytes;
    const mark = marks.findLast((each) => each.index <= held) ?? marks[0]!;
    return held + 1 >= io.disk.entries.first && bytes - mark.bytes <= bytesMax ? held + 1 : first;
  };
  const kept = (s.leading?.progress ?? []).reduce(
    (least, each) => (each ? Math.min(least, firstFor(each)) : least),
    first,
  );
  s.appliedBytes = bytes;
  s.logMarks = marks.filter((_mark, at) => (marks[at + 1]?.index ?? Infinity) >= kept);
  return kept;
};
