import type { NodeId } from "../../../../../model/index.ts";
import type { Inspection } from "../../../../../tools/checkers/properties/property.ts";

/** A configuration, as the invariants of Raft see it. */
export interface Members {
  readonly voters: readonly NodeId[];
  readonly votersOutgoing: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

/** The part of a server's state that the invariants read. */
export interface Server {
  readonly role: string;
  readonly currentTerm: number;
  readonly leader: NodeId | null;
  readonly commitIndex: number;
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  /** Absent if the members never change. All processes then vote. */
  readonly configurations?: readonly { readonly index: number; readonly configuration: Members }[];
}

/** The part of a log entry that the invariants read. */
export interface Entry {
  readonly kind: string;
  readonly term: number;
  readonly configuration?: Members;
}

/** A log: the entries from index `first` on. */
export interface LogView {
  readonly first: number;
  readonly entries: readonly unknown[];
}

/** The index and term of a log's last entry. */
export interface End {
  readonly index: number;
  readonly term: number;
}

/** A snapshot without its chunks. */
export interface Head {
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  readonly configuration?: Members;
}

/** A log to which nothing was ever written. */
export const noLog: LogView = { first: 1, entries: [] };
const atTheStart: Head = { lastIncludedIndex: 0, lastIncludedTerm: 0 };

/** The volatile state of a server; undefined while it is down. */
export const serverAt = (look: Inspection, node: NodeId, path: string): Server | undefined =>
  look.state(node, path) as Server | undefined;

/** A server's log, including entries that are not durable yet. */
export const logAt = (look: Inspection, node: NodeId, path: string): LogView =>
  look.log(node, path, "entries") ?? noLog;

/** The part of a server's log that would survive a crash now. If the host can't tell, the whole log. */
export const durableLogAt = (look: Inspection, node: NodeId, path: string): LogView =>
  (look.durableLog === undefined ? look.log(node, path, "entries") : look.durableLog(node, path, "entries")) ?? noLog;

/** The entry at an index, or undefined if the log does not have it. */
export const entryIn = ({ first, entries }: LogView, index: number): Entry | undefined =>
  entries[index - first] as Entry | undefined;

/** The head of the complete snapshot on disk. If there is no snapshot, a head with index 0. */
export const snapshotAt = (look: Inspection, node: NodeId, path: string): Head =>
  (look.record(node, path, "snapshot") as { readonly head: Head } | null | undefined)?.head ?? atTheStart;

/** The index and term of the last entry, whether it is in the log or in the snapshot. */
export const endAt = (look: Inspection, node: NodeId, path: string): End => {
  const { first, entries } = logAt(look, node, path);
  const last = entries[entries.length - 1] as Entry | undefined;
  if (last !== undefined) return { index: first + entries.length - 1, term: last.term };
  const { lastIncludedIndex, lastIncludedTerm } = snapshotAt(look, node, path);
  return { index: lastIncludedIndex, term: lastIncludedTerm };
};

/** Whether an entry is in a log, or is covered by the snapshot that has replaced the start of that log. */
export const holds = (look: Inspection, node: NodeId, path: string, log: LogView, { index, term }: End): boolean =>
  entryIn(log, index)?.term === term ||
  (index < log.first && index <= snapshotAt(look, node, path).lastIncludedIndex) ||
  index === 0;

/** The configuration in force at a server, or `fixed` if the members never change. */
export const inForce = ({ configurations }: Server, fixed?: Members): Members | undefined =>
  configurations === undefined ? fixed : configurations[configurations.length - 1]?.configuration;
