import { assert } from "../../../model/index.ts";
import { type Configuration, configurationOf } from "./configuration.ts";
import type { Entry } from "./messages.ts";
import type { Settings } from "./raft-options.ts";
import type { LogEnd } from "./raft-rules.ts";
import type { RaftIO, RaftState } from "./raft-state.ts";
import type { LogIndex, Term } from "./replicated-log.ts";

/** Index of the last entry, in the log or in the snapshot. */
export const lastLogIndex = (io: RaftIO): LogIndex => io.disk.entries.end - 1;

/** The term of an entry. Null if the entry is beyond the end of the log, or was discarded. Index 0 has term 0. */
export const termAt = (s: RaftState, io: RaftIO, index: LogIndex): Term | null => {
  const { entries } = io.disk;
  if (index >= entries.first && index < entries.end) return entries.at(index).term;
  if (index === s.lastIncludedIndex) return s.lastIncludedTerm;
  return index === s.forgotten.index ? s.forgotten.term : null;
};

/** Discards the entries before an index, which a snapshot covers. */
export const forgetBefore = (s: RaftState, io: RaftIO, index: LogIndex): void => {
  s.forgotten = { index: index - 1, term: termAt(s, io, index - 1) ?? 0 };
  io.disk.entries.cutBefore(index);
};

/** Index and term of the last entry. */
export const endOfLog = (s: RaftState, io: RaftIO): LogEnd => {
  const index = lastLogIndex(io);
  return { index, term: termAt(s, io, index) ?? 0 };
};

/** Index and term of the last committed entry. */
export const endOfCommitted = (s: RaftState, io: RaftIO): LogEnd => ({
  index: s.commitIndex,
  term: termAt(s, io, s.commitIndex) ?? 0,
});

/**
 * The highest index, at most `index`, whose entry has a term of at most `term`. If another log has `term` at `index`,
 * this log can't match it above the returned index. Terms never decrease along a log, so a binary search finds that
 * index.
 */
export const lastPossibleMatch = (s: RaftState, io: RaftIO, index: LogIndex, term: Term): LogEnd => {
  // Entries covered by a snapshot are committed. This server can't tell where the other log differs below it.
  if (index <= s.lastIncludedIndex) return { index, term: termAt(s, io, index) ?? 0 };
  const { entries } = io.disk;
  let low = s.lastIncludedIndex;
  let high = Math.min(index, lastLogIndex(io));
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (entries.at(middle).term <= term) low = middle;
    else high = middle - 1;
  }
  return { index: low, term: termAt(s, io, low) ?? 0 };
};

/** The current configuration: the latest in the log, committed or not. */
export const configurationOfServer = (s: RaftState): Configuration =>
  s.configurations[s.configurations.length - 1]!.configuration;

/** Index of the entry with the current configuration. */
export const configurationIndex = (s: RaftState): LogIndex => s.configurations[s.configurations.length - 1]!.index;

/** Appends an entry. A configuration takes effect immediately. */
export const append = (s: RaftState, io: RaftIO, entry: Entry<unknown>): LogIndex => {
  const index = io.disk.entries.end;
  io.disk.entries.append(entry);
  if (entry.kind === "configuration") {
    s.configurations.push({ index, configuration: entry.configuration });
    io.up.membership(entry.configuration, index);
  }
  return index;
};

/** Truncates the log from an index on. The index must not be committed. */
export const cutFrom = (s: RaftState, io: RaftIO, { rules }: Settings, index: LogIndex): void => {
  assert(index > s.commitIndex, `cannot truncate the log from ${index}: ${s.commitIndex} is committed`);
  assert(s.leading === null, "a leader never truncates its log");
  io.mark("cuts entries that conflict");
  io.disk.entries.cutFrom(index);
  s.storedIndex = rules.storedAfterCut(s.storedIndex, index - 1);
  if (!rules.rollsBackConfiguration() || configurationIndex(s) < index) return;
  io.mark("takes a configuration back");
  while (configurationIndex(s) >= index) s.configurations.pop();
  io.up.membership(configurationOfServer(s), configurationIndex(s));
};

/** Finds the configurations in the log on disk, at boot. */
export const loadConfigurations = (s: RaftState, io: RaftIO, { voters, learners }: Settings): void => {
  const { snapshot, entries } = io.disk;
  const configuration = snapshot.value?.head.configuration ?? configurationOf(voters ?? io.nodes, learners);
  s.configurations = [{ index: s.lastIncludedIndex, configuration }];
  for (let index = Math.max(entries.first, s.lastIncludedIndex + 1); index < entries.end; index++) {
    const entry = entries.at(index);
    if (entry.kind === "configuration") s.configurations.push({ index, configuration: entry.configuration });
  }
};
