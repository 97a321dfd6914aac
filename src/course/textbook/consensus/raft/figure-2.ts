import type { IO, NodeId } from "../../../../model/index.ts";
import { backedOffMs } from "../log/back-off.ts";
import type {
  Figure2,
  Figure2Message,
  Figure2Options,
  Figure2Rules,
  Figure2Spec,
  LastEntry,
  LogEntry,
} from "./figure-2-types.ts";

/** The conditions of figure 2. A known bug replaces one of them. */
const correctRules: Figure2Rules = {
  storedVote: (votedFor) => votedFor,
  mayVoteFor: (candidate, votedFor) => votedFor === null || votedFor === candidate,
  isUpToDate: (candidate, own) =>
    candidate.term > own.term || (candidate.term === own.term && candidate.index >= own.index),
  comparedEntry: (last) => last,
  isMatch: (ownTerm, prevLogTerm) => ownTerm === prevLogTerm,
  isConflict: (ownTerm, newTerm) => ownTerm !== newTerm,
  followerCommit: (leaderCommit, lastNewIndex) => Math.min(leaderCommit, lastNewIndex),
  appliedUpTo: (commitIndex) => commitIndex,
  commitsByCounting: (entryTerm, currentTerm) => entryTerm === currentTerm,
};

type State = Figure2Spec<never>["state"];
type Io<C> = IO<Figure2Spec<C>>;
type Message<C, Kind> = Extract<Figure2Message<C>, { kind: Kind }>;

const lastLogIndex = <C>(io: Io<C>): number => io.disk.entries.end - 1;
const termAt = <C>(io: Io<C>, index: number): number => (index === 0 ? 0 : io.disk.entries.at(index).term);
const entryAt = <C>(io: Io<C>, index: number): LastEntry => ({ index, term: termAt(io, index) });
const isMajority = <C>(io: Io<C>, count: number): boolean => 2 * count > io.nodes.length;
const othersOf = <C>(io: Io<C>): readonly NodeId[] => io.nodes.filter((server) => server !== io.self);

/** RequestVote RPC, receiver implementation. */
const vote = <C>(
  s: State,
  io: Io<C>,
  candidate: NodeId,
  m: Message<C, "RequestVote">,
  rules: Figure2Rules,
): boolean => {
  // 1. Reply false if term < currentTerm.
  if (m.term < s.currentTerm) return false;
  // 2. If votedFor is null or candidateId, and candidate's log is at least as up to date as receiver's log, grant vote.
  // Only a known bug can truncate a log below its commit index.
  const last = lastLogIndex(io);
  const own = rules.comparedEntry(entryAt(io, last), entryAt(io, Math.min(last, s.commitIndex)));
  if (!rules.mayVoteFor(candidate, s.votedFor)) return false;
  if (!rules.isUpToDate({ index: m.lastLogIndex, term: m.lastLogTerm }, own)) return false;
  s.votedFor = candidate;
  return true;
};

/** AppendEntries RPC, receiver implementation. */
const append = <C>(s: State, io: Io<C>, m: Message<C, "AppendEntries">, rules: Figure2Rules): boolean => {
  const { prevLogIndex, entries } = m;
  const log = io.disk.entries;
  // 1. Reply false if term < currentTerm.
  if (m.term < s.currentTerm) return false;
  // 2. Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm.
  if (prevLogIndex >= log.end || !rules.isMatch(termAt(io, prevLogIndex), m.prevLogTerm)) return false;
  entries.forEach((entry, at) => {
    const index = prevLogIndex + 1 + at;
    // 3. If an existing entry conflicts with a new one, delete the existing entry and all that follow it.
    if (index < log.end && rules.isConflict(termAt(io, index), entry.term)) log.cutFrom(index);
    // 4. Append any new entries not already in the log.
    if (index >= log.end) log.append(entry);
  });
  // 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry).
  const commitIndex = rules.followerCommit(m.leaderCommit, prevLogIndex + entries.length, lastLogIndex(io));
  s.commitIndex = Math.max(s.commitIndex, commitIndex);
  return true;
};

/** AppendEntries RPC, the leader's side. Without entries it is a heartbeat. */
const appendEntries = <C>(s: State, io: Io<C>, follower: NodeId, entries: readonly LogEntry<C>[]): void => {
  const prevLogIndex = s.nextIndex[follower]! - 1;
  const { currentTerm: term, commitIndex: leaderCommit } = s;
  const prevLogTerm = termAt(io, prevLogIndex);
  io.links.send(follower, { kind: "AppendEntries", term, prevLogIndex, prevLogTerm, entries, leaderCommit });
};

/** If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex. */
const replicate = <C>(s: State, io: Io<C>, follower: NodeId): void => {
  const entries: LogEntry<C>[] = [];
  for (let n = s.nextIndex[follower]!; n <= lastLogIndex(io); n++) entries.push(io.disk.entries.at(n));
  if (entries.length > 0) appendEntries(s, io, follower, entries);
};

/**
 * Counts the leader's own entries once its disk reports them durable. A leader without followers has no
 * acknowledgements that would prove this.
 */
const countOwnEntries = <C>(s: State, io: Io<C>, index: number): void => {
  s.matchIndex[io.self] = index;
};

/**
 * Raft on one page: figure 2 of the paper, in its words, and nothing else. The production version is in raft.ts.
 *
 * Source: Ongaro and Ousterhout 2014, In Search of an Understandable Consensus Algorithm, figure 2.
 */
export const figure2 = <Command>({
  electionTimeoutMs = 150,
  heartbeatMs = 50,
  backsOff = true,
  rules = {},
}: Figure2Options = {}): Figure2<Command> => {
  type FigureIo = Io<Command>;
  const conditions = { ...correctRules, ...rules };

  const awaitLeader = (s: State, io: FigureIo): void => {
    // Back off if elections fail. The paper assumes that delays are far below the timeout, but terms without a commit
    // suggest that they are not.
    const timeoutMs = backedOffMs(electionTimeoutMs, s.failedElections);
    io.timers.election.set({ from: timeoutMs, to: 2 * timeoutMs });
  };

  const becomeFollower = (s: State, io: FigureIo, term: number): void => {
    if (term > s.currentTerm) Object.assign(s, { currentTerm: term, votedFor: null });
    if (s.role === "leader") awaitLeader(s, io);
    s.role = "follower";
    io.timers.heartbeat.cancel();
  };

  const startElection = (s: State, io: FigureIo): void => {
    Object.assign(s, { role: "candidate", currentTerm: s.currentTerm + 1, votedFor: io.self, votes: [io.self] });
    if (backsOff && s.currentTerm > termAt(io, s.commitIndex) + 2) s.failedElections++;
    awaitLeader(s, io);
    const last = entryAt(io, lastLogIndex(io));
    const arguments_ = { term: s.currentTerm, lastLogIndex: last.index, lastLogTerm: last.term };
    for (const server of othersOf(io)) io.links.send(server, { kind: "RequestVote", ...arguments_ });
    if (isMajority(io, 1)) becomeLeader(s, io);
  };

  const becomeLeader = (s: State, io: FigureIo): void => {
    s.role = "leader";
    s.nextIndex = io.nodes.map(() => lastLogIndex(io) + 1);
    s.matchIndex = io.nodes.map(() => 0);
    io.timers.election.cancel();
    sendHeartbeats(s, io);
    io.up.elected(s.currentTerm);
  };

  const sendHeartbeats = (s: State, io: FigureIo): void => {
    for (const follower of othersOf(io)) appendEntries(s, io, follower, []);
    io.timers.heartbeat.set(heartbeatMs);
  };

  return {
    name: "Raft, figure 2",
    source: "Ongaro and Ousterhout 2014, In Search of an Understandable Consensus Algorithm, figure 2",
    disk: { termAndVote: { currentTerm: 0, votedFor: null }, entries: "log" },
    init: () => ({
      role: "follower",
      currentTerm: 0,
      votedFor: null,
      commitIndex: 0,
      lastApplied: 0,
      nextIndex: [],
      matchIndex: [],
      votes: [],
      failedElections: 0,
    }),

    start(s, io) {
      Object.assign(s, io.disk.termAndVote.value);
      io.disk.entries.cutBefore(1); // The first index is 1.
      awaitLeader(s, io);
    },

    // Rules for servers that apply at any time. Messages of a step are sent once all its writes are durable.
    whenever(s, io) {
      // If there is an N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term = currentTerm: commitIndex = N.
      for (let n = lastLogIndex(io); s.role === "leader" && n > s.commitIndex; n--) {
        // The leader counts itself only once the entry is on its disk. Any acknowledgement proves that, because the
        // entry is durable at the leader before a follower receives it.
        const isStored = s.matchIndex.some((index) => index >= n);
        const holders = io.nodes.filter((server) => (server === io.self ? isStored : s.matchIndex[server]! >= n));
        if (isMajority(io, holders.length) && conditions.commitsByCounting(termAt(io, n), s.currentTerm))
          s.commitIndex = n;
      }
      // If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied].
      while (conditions.appliedUpTo(s.commitIndex, lastLogIndex(io)) > s.lastApplied) {
        const { term, command } = io.disk.entries.at(++s.lastApplied);
        io.up.committed(s.lastApplied, term, command);
        s.failedElections = 0;
      }
      // Persistent state is updated on stable storage before responding to RPCs.
      const { termAndVote } = io.disk;
      const stored = { currentTerm: s.currentTerm, votedFor: conditions.storedVote(s.votedFor) };
      const { currentTerm, votedFor } = termAndVote.value;
      if (currentTerm !== stored.currentTerm || votedFor !== stored.votedFor) termAndVote.set(stored);
    },

    upon: {
      request: {
        propose(s, io, command) {
          if (s.role !== "leader") return io.note("not the leader");
          io.disk.entries.append({ term: s.currentTerm, command });
          for (const follower of othersOf(io)) replicate(s, io, follower);
          if (io.nodes.length === 1) io.whenDurable.stored(lastLogIndex(io));
        },
      },
      links: {
        deliver(s, io, from, m) {
          // If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower.
          if (m.term > s.currentTerm) becomeFollower(s, io, m.term);
          switch (m.kind) {
            case "RequestVote": {
              const voteGranted = vote(s, io, from, m, conditions);
              if (voteGranted) awaitLeader(s, io);
              return io.links.send(from, { kind: "RequestVoteReply", term: s.currentTerm, voteGranted });
            }
            case "RequestVoteReply": {
              if (s.role !== "candidate" || m.term < s.currentTerm || !m.voteGranted || s.votes.includes(from)) return;
              s.votes.push(from);
              if (isMajority(io, s.votes.length)) becomeLeader(s, io);
              return;
            }
            case "AppendEntries": {
              // A candidate that receives AppendEntries from the new leader converts to follower.
              if (m.term === s.currentTerm) {
                becomeFollower(s, io, m.term);
                awaitLeader(s, io);
              }
              const success = append(s, io, m, conditions);
              const matchIndex = success ? m.prevLogIndex + m.entries.length : m.prevLogIndex;
              return io.links.send(from, { kind: "AppendEntriesReply", term: s.currentTerm, success, matchIndex });
            }
            case "AppendEntriesReply": {
              if (s.role !== "leader" || m.term < s.currentTerm) return;
              if (m.success && m.matchIndex >= s.matchIndex[from]!) {
                s.matchIndex[from] = m.matchIndex;
                s.nextIndex[from] = Math.max(s.nextIndex[from]!, m.matchIndex + 1);
              } else if (m.matchIndex === s.nextIndex[from]! - 1 && m.matchIndex > s.matchIndex[from]!) {
                // AppendEntries fails because of log inconsistency: decrement nextIndex and retry.
                s.nextIndex[from]!--;
              } else return;
              replicate(s, io, from);
            }
          }
        },
      },
      durable: { stored: countOwnEntries },
      timer: { election: startElection, heartbeat: sendHeartbeats },
    },
  };
};
