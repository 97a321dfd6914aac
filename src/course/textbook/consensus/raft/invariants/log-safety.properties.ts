import type { NodeId } from "../../../../../model/index.ts";
import { processNames } from "../../../../../tools/checkers/properties/process-names.ts";
import {
  type AnyProperty,
  type Inspection,
  property,
  type RunSite,
} from "../../../../../tools/checkers/properties/property.ts";
import { steppedOf } from "../../invariants/stepped.setup.ts";
import {
  durableLogAt,
  type End,
  type Entry,
  endAt,
  entryIn,
  holds,
  inForce,
  logAt,
  type Members,
  noLog,
  serverAt,
  snapshotAt,
} from "./server-view.setup.ts";

const majorityOf = (voters: readonly NodeId[], agrees: (node: NodeId) => boolean): boolean => {
  let count = 0;
  for (const voter of voters) if (agrees(voter)) count++;
  return count * 2 > voters.length;
};

const quorumOf = ({ voters, votersOutgoing }: Members, agrees: (node: NodeId) => boolean): boolean =>
  majorityOf(voters, agrees) && (votersOutgoing.length === 0 || majorityOf(votersOutgoing, agrees));

const nobody: Members = { voters: [], votersOutgoing: [], learners: [] };

interface Asked {
  readonly event: number;
  readonly committed: number;
}

interface Known {
  commitIndex: number;
  members: Members;
}

/** The configuration of a cluster whose members never change: all processes vote. */
const everybody = (nodes: readonly NodeId[]): Members => ({ voters: nodes, votersOutgoing: [], learners: [] });

const knownOf = ({
  nodes,
}: RunSite): { readonly nodes: readonly NodeId[]; readonly all: Members; readonly known: Known[] } => ({
  nodes,
  all: everybody(nodes),
  known: nodes.map(() => ({ commitIndex: 0, members: nobody })),
});

/**
 * When a leader commits an entry, the entry is durable on a majority of the voters (in a joint configuration, on a
 * majority of each set). So the leader has counted no server that has lost the entry or might still lose it. This is
 * `QuorumLogInv` of etcdraft.tla, checked against the disks at the moment of the commit.
 */
export const committedOnQuorum = (path: string): AnyProperty =>
  property<ReturnType<typeof knownOf>>({
    id: "CommittedOnQuorum",
    kind: "safety",
    text: "What a leader commits is durable on a majority of the voters.",
    init: knownOf,
    inspect(s, look, report) {
      for (const node of steppedOf(look, s.nodes)) {
        const server = serverAt(look, node, path);
        if (server === undefined) continue;
        const before = s.known[node]!;
        const { commitIndex, members } = before;
        before.commitIndex = server.commitIndex;
        before.members = inForce(server, s.all) ?? nobody;
        if (server.role !== "leader" || server.commitIndex <= commitIndex) continue;
        const term = entryIn(logAt(look, node, path), server.commitIndex)?.term;
        if (term === undefined) continue;
        report.premise();
        const end = { index: server.commitIndex, term };
        const keeps = (voter: NodeId): boolean => holds(look, voter, path, durableLogAt(look, voter, path), end);
        // One step may commit a configuration and then commit further entries under the next one, so either quorum will
        // do.
        if (quorumOf(members, keeps) || quorumOf(before.members, keeps)) continue;
        report.violated(
          `process ${processNames(node)} commits index ${end.index} of term ${term} in term ${server.currentTerm}, which no majority of processes ${processNames(...new Set([...members.voters, ...members.votersOutgoing]))} has on disk`,
          look.event,
        );
      }
    },
  });

/** The last known end of a log. It is updated in place. */
interface KnownEnd {
  index: number;
  term: number;
}

interface Standing {
  readonly nodes: readonly NodeId[];
  readonly all: Members;
  readonly ends: KnownEnd[];
  readonly members: Members[];
  committed: End;
  /**
   * Whether every server must be checked again, because more is committed, or a server has or may have lost part of its
   * log.
   */
  isAnybodysTurn: boolean;
}

const isUpToDate = (candidate: End, own: End): boolean =>
  candidate.term > own.term || (candidate.term === own.term && candidate.index >= own.index);

/** Records a server's current log end and configuration. Returns whether either has changed. */
const hasMoved = (s: Standing, look: Inspection, path: string, node: NodeId, members: Members): boolean => {
  const known = s.ends[node]!;
  const { first, entries } = logAt(look, node, path);
  const last = entries[entries.length - 1] as Entry | undefined;
  const snapshot = last === undefined ? snapshotAt(look, node, path) : null;
  const index = snapshot?.lastIncludedIndex ?? first + entries.length - 1;
  const term = snapshot?.lastIncludedTerm ?? last?.term ?? 0;
  if (known.index === index && known.term === term && s.members[node] === members) return false;
  if (term < known.term || (term === known.term && index < known.index)) s.isAnybodysTurn = true;
  known.index = index;
  known.term = term;
  s.members[node] = members;
  return true;
};

/** Whether a server lacks a committed entry, and could nevertheless be elected. */
const isElectable = (
  s: Standing,
  look: Inspection,
  path: string,
  candidate: NodeId,
  report: { premise(): void },
): boolean => {
  if (holds(look, candidate, path, logAt(look, candidate, path), s.committed)) return false;
  const own = serverAt(look, candidate, path);
  if (own === undefined) return false;
  report.premise();
  const last = s.ends[candidate]!;
  return quorumOf(inForce(own, s.all) ?? nobody, (voter) => isUpToDate(last, s.ends[voter]!));
};

/**
 * A server that could be elected has all committed entries. A server could be elected if its log is at least as up to
 * date as the logs of a majority of the voters in its own configuration. The check also covers servers that are not
 * candidates, so it finds the damage that an election would do before any election is held.
 *
 * `MoreUpToDateCorrectInv` of etcdraft.tla claims this for any two servers, which is too strong. Among five servers, S1
 * commits index 3 in term 4 with S2 and S4, and tells S3 that index 2 (of term 2) is committed. S5, whose last entry is
 * of term 3, is more up to date than S3, and yet lacks index 2. That is harmless, because the vote of S3 alone elects
 * no server.
 */
export const electableIsComplete = (path: string): AnyProperty =>
  property<Standing>({
    id: "ElectableIsComplete",
    kind: "safety",
    text: "Every server that a majority would elect has all committed entries.",
    init: ({ nodes }: RunSite) => ({
      nodes,
      all: everybody(nodes),
      ends: nodes.map(() => ({ index: 0, term: 0 })),
      members: nodes.map(() => nobody),
      committed: { index: 0, term: 0 },
      isAnybodysTurn: false,
    }),
    on(s, { kind, node }) {
      // A crashed server may restart with a shorter log, so check all servers again. Until it restarts it can't vote.
      // Model that by giving it a log that is more up to date than any candidate's.
      if (kind !== "crash") return;
      s.isAnybodysTurn = true;
      s.ends[node] = { index: Number.MAX_SAFE_INTEGER, term: Number.MAX_SAFE_INTEGER };
    },
    inspect(s, look, report) {
      let moved: NodeId | null = null;
      for (const node of steppedOf(look, s.nodes)) {
        const server = serverAt(look, node, path);
        if (server === undefined) continue;
        if (hasMoved(s, look, path, node, inForce(server, s.all) ?? nobody)) moved = node;
        if (server.commitIndex <= s.committed.index) continue;
        const term = entryIn(logAt(look, node, path), server.commitIndex)?.term;
        if (term === undefined) continue;
        s.committed = { index: server.commitIndex, term };
        s.isAnybodysTurn = true;
        moved ??= node;
      }
      if (moved === null || s.committed.index === 0) return;
      // If a server's log grows or its configuration changes, only that server can become electable.
      const isForAll = s.isAnybodysTurn || look.node === undefined;
      s.isAnybodysTurn = false;
      for (const candidate of s.nodes) {
        if (!isForAll && candidate !== moved) continue;
        if (!isElectable(s, look, path, candidate, report)) continue;
        report.violated(
          `process ${candidate} lacks index ${s.committed.index} of term ${s.committed.term}, which is committed, but could win an election: a majority's logs are no more up to date than its own`,
          look.event,
        );
      }
    },
  });

/**
 * Any two servers agree on the entries that both believe to be committed: `LogInv` of etcdraft.tla. State Machine
 * Safety says the same of applied entries, but this property reveals a violation earlier.
 */
export const committedAgree = (path: string): AnyProperty =>
  property<{
    readonly nodes: readonly NodeId[];
    readonly commitIndexes: number[];
    readonly terms: Map<number, number>;
  }>({
    id: "CommittedAgree",
    kind: "safety",
    text: "No two servers regard different entries as committed at one index.",
    init: ({ nodes }: RunSite) => ({ nodes, commitIndexes: nodes.map(() => 0), terms: new Map() }),
    inspect(s, look, report) {
      for (const node of steppedOf(look, s.nodes)) {
        const server = serverAt(look, node, path);
        if (server === undefined) continue;
        const log = server.commitIndex > s.commitIndexes[node]! ? logAt(look, node, path) : noLog;
        for (let index = s.commitIndexes[node]! + 1; index <= server.commitIndex; index++) {
          const term = entryIn(log, index)?.term;
          if (term === undefined) continue;
          const known = s.terms.get(index);
          if (known === undefined) {
            s.terms.set(index, term);
            continue;
          }
          report.premise();
          if (known !== term)
            report.violated(
              `process ${node} takes index ${index} of term ${term} for committed, where one of term ${known} was committed`,
              look.event,
            );
        }
        s.commitIndexes[node] = server.commitIndex;
      }
    },
  });

/**
 * No log has an entry of a term beyond the last entry of that term's leader: `ElectionSafetyInv` of etcdraft.tla. All
 * entries of a term come from its leader, which never truncates its log.
 */
export const leaderIsAhead = (path: string): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly indexes: number[]; readonly terms: number[] }>({
    id: "LeaderIsAhead",
    kind: "safety",
    text: "No log has more entries of a leader's term than that leader's log.",
    init: ({ nodes }: RunSite) => ({ nodes, indexes: nodes.map(() => 0), terms: nodes.map(() => 0) }),
    inspect(s, look, report) {
      for (const node of steppedOf(look, s.nodes)) {
        const { entries, first } = logAt(look, node, path);
        const last = entries[entries.length - 1] as Entry | undefined;
        if (last === undefined) continue;
        const index = first + entries.length - 1;
        if (index === s.indexes[node] && last.term === s.terms[node]) continue;
        s.indexes[node] = index;
        s.terms[node] = last.term;
        for (const leader of s.nodes) {
          const other = leader === node ? undefined : serverAt(look, leader, path);
          if (other?.role !== "leader" || other.currentTerm !== last.term) continue;
          report.premise();
          if (endAt(look, leader, path).index >= index) continue;
          report.violated(
            `process ${node} has index ${index} of term ${last.term}, which process ${leader}, the leader of that term, lacks`,
            look.event,
          );
        }
      }
    },
  });

/**
 * A read is answered from a state that includes every entry which any server believed committed when the read was
 * requested. This reveals more than a client can, since a client notices a stale read only if it also writes. Ongaro
 * 2014, 6.4. The property watches the port of the log.
 */
export const readsAreFresh = (path: string): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; committed: number; readonly asked: Map<string, Asked> }>({
    id: "ReadsAreFresh",
    kind: "safety",
    port: path,
    text: "A read's index is at least the highest index that was committed when the read began.",
    init: ({ nodes }: RunSite) => ({ nodes, committed: 0, asked: new Map() }),
    on(s, { name, node, incarnation, args, event }, report) {
      if (name !== "read" && name !== "readReady") return;
      const key = `${node}/${incarnation}/${String(args[0])}`;
      if (name === "read") s.asked.set(key, { event, committed: s.committed });
      const asked = name === "readReady" ? s.asked.get(key) : undefined;
      if (asked === undefined) return;
      s.asked.delete(key);
      if (asked.committed > 0) report.premise();
      const index = args[1] as number;
      if (index < asked.committed)
        report.violated(
          `process ${node} answers a read at index ${index}, and index ${asked.committed} was committed when it was asked`,
          asked.event,
          event,
        );
    },
    inspect(s, look) {
      for (const node of steppedOf(look, s.nodes)) {
        const commitIndex = serverAt(look, node, path)?.commitIndex ?? 0;
        if (commitIndex > s.committed) s.committed = commitIndex;
      }
    },
  });

/**
 * The invariants that etcdraft.tla adds to figure 3 of the paper, corrected where they are too strong, and adapted to
 * disks that sync asynchronously.
 */
export const raftInvariants = (path: string): readonly AnyProperty[] => [
  committedOnQuorum(path),
  electableIsComplete(path),
  committedAgree(path),
  leaderIsAhead(path),
  readsAreFresh(path),
];
