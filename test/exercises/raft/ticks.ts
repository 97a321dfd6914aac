// Raft driven by one tick, with a no-op for each new leader, bounded batches, and a conflict hint in refusals.
import {
  type Bound,
  type IO,
  type Links,
  type Log,
  type Module,
  majorityOf,
  type NodeId,
  network,
  type Port,
  stack,
} from "quorate";

export const exercise = "raft";

interface ReplicatedLog extends Port {
  readonly requests: { readonly submit: (command: string) => void };
  readonly indications: {
    readonly elected: (term: number) => void;
    readonly apply: (command: string) => void;
  };
}

interface Entry {
  readonly term: number;
  /** A no-op has no command. */
  readonly command: string | null;
}

// Positions in the log are lengths of prefixes: `start` is the number of entries before the batch.
interface Append {
  readonly kind: "append";
  readonly term: number;
  readonly start: number;
  readonly previousTerm: number;
  readonly entries: readonly Entry[];
  readonly committed: number;
}

interface RequestVote {
  readonly kind: "request-vote";
  readonly term: number;
  readonly length: number;
  readonly lastTerm: number;
}

type Message =
  | RequestVote
  | { readonly kind: "vote"; readonly term: number; readonly granted: boolean }
  | Append
  | { readonly kind: "appended"; readonly term: number; readonly matched: number }
  | { readonly kind: "refused"; readonly term: number; readonly start: number; readonly hint: number };

interface Progress {
  next: number;
  matched: number;
}

type Role =
  | { readonly kind: "follower" }
  | { readonly kind: "candidate"; readonly votes: Set<NodeId> }
  | { readonly kind: "leader"; readonly followers: Map<NodeId, Progress> };

interface State {
  role: Role;
  /** Until a leader's next heartbeat, or another server's next election. */
  ticksLeft: number;
  committed: number;
}

interface Spec {
  provides: ReplicatedLog;
  uses: { links: Links<Message> };
  state: State;
  disk: { term: number; votedFor: NodeId | null; log: Log<Entry> };
  timers: { tick: [] };
}

const tickMs = 25;
const heartbeatTicks = 2;
const electionTicks = 7;
const batchMax = 16;

const peersOf = (io: IO<Spec>): NodeId[] => io.nodes.filter((node) => node !== io.self);

const termBefore = (io: IO<Spec>, position: number): number => (position === 0 ? 0 : io.disk.log.at(position - 1).term);

const resetElectionTimeout = (s: State, io: IO<Spec>): void => {
  s.ticksLeft = electionTicks + io.random("election timeout", electionTicks);
};

const commitUpTo = (s: State, io: IO<Spec>, length: number): void => {
  while (s.committed < length) {
    const { command } = io.disk.log.at(s.committed);
    s.committed += 1;
    if (command !== null) io.up.apply(command);
  }
};

const sendAppend = (s: State, io: IO<Spec>, to: NodeId, start: number): void => {
  const { log, term } = io.disk;
  const entries = Array.from({ length: Math.min(log.end - start, batchMax) }, (_, offset) => log.at(start + offset));
  const previousTerm = termBefore(io, start);
  io.links.send(to, { kind: "append", term: term.value, start, previousTerm, entries, committed: s.committed });
};

const replicate = (s: State, io: IO<Spec>, followers: Map<NodeId, Progress>): void => {
  for (const [node, { next }] of followers) sendAppend(s, io, node, next);
  s.ticksLeft = heartbeatTicks;
};

const startElection = (s: State, io: IO<Spec>): void => {
  const term = io.disk.term.value + 1;
  io.disk.term.set(term);
  io.disk.votedFor.set(io.self);
  s.role = { kind: "candidate", votes: new Set([io.self]) };
  resetElectionTimeout(s, io);
  const length = io.disk.log.end;
  const lastTerm = termBefore(io, length);
  for (const node of peersOf(io)) io.links.send(node, { kind: "request-vote", term, length, lastTerm });
};

const becomeLeader = (s: State, io: IO<Spec>): void => {
  const { log, term } = io.disk;
  const followers = new Map(peersOf(io).map((node) => [node, { next: log.end, matched: 0 }]));
  s.role = { kind: "leader", followers };
  io.up.elected(term.value);
  log.append({ term: term.value, command: null });
  replicate(s, io, followers);
};

const adoptTerm = (s: State, io: IO<Spec>, term: number): void => {
  io.disk.term.set(term);
  io.disk.votedFor.set(null);
  if (s.role.kind === "leader") resetElectionTimeout(s, io);
  s.role = { kind: "follower" };
};

/** Notifies the sender of an outdated request of the current term. */
const refuseOutdated = (io: IO<Spec>, from: NodeId, message: Message): void => {
  const term = io.disk.term.value;
  if (message.kind === "request-vote") io.links.send(from, { kind: "vote", term, granted: false });
  if (message.kind === "append")
    io.links.send(from, { kind: "refused", term, start: message.start, hint: message.start });
};

const onRequestVote = (s: State, io: IO<Spec>, from: NodeId, { term, length, lastTerm }: RequestVote): void => {
  const { log, votedFor } = io.disk;
  const ownLastTerm = termBefore(io, log.end);
  const upToDate = lastTerm > ownLastTerm || (lastTerm === ownLastTerm && length >= log.end);
  const granted = upToDate && (votedFor.value === null || votedFor.value === from);
  if (granted) {
    votedFor.set(from);
    resetElectionTimeout(s, io);
  }
  io.links.send(from, { kind: "vote", term, granted });
};

const onVote = (s: State, io: IO<Spec>, from: NodeId, granted: boolean): void => {
  if (s.role.kind !== "candidate" || !granted) return;
  s.role.votes.add(from);
  if (s.role.votes.size >= majorityOf(io.nodes.length)) becomeLeader(s, io);
};

/** Where the leader should continue: at the end of a short log, or before all entries of the conflicting term. */
const conflictHint = (io: IO<Spec>, start: number): number => {
  if (start > io.disk.log.end) return io.disk.log.end;
  const conflicting = termBefore(io, start);
  let hint = start - 1;
  while (termBefore(io, hint) === conflicting) hint -= 1;
  return hint;
};

const onAppend = (s: State, io: IO<Spec>, from: NodeId, message: Append): void => {
  const { term, start, previousTerm, entries } = message;
  const { log } = io.disk;
  s.role = { kind: "follower" };
  resetElectionTimeout(s, io);
  if (start > log.end || termBefore(io, start) !== previousTerm) {
    io.links.send(from, { kind: "refused", term, start, hint: conflictHint(io, start) });
    return;
  }
  for (const [offset, entry] of entries.entries()) {
    const index = start + offset;
    if (index < log.end && log.at(index).term !== entry.term) log.cutFrom(index);
    if (index === log.end) log.append(entry);
  }
  const matched = start + entries.length;
  commitUpTo(s, io, Math.min(message.committed, matched));
  io.links.send(from, { kind: "appended", term, matched });
};

const onAppended = (s: State, io: IO<Spec>, from: NodeId, matched: number): void => {
  if (s.role.kind !== "leader") return;
  const progress = s.role.followers.get(from)!;
  if (matched <= progress.matched) return;
  progress.matched = matched;
  progress.next = matched;
  const lengths = [io.disk.log.end, ...[...s.role.followers.values()].map((follower) => follower.matched)];
  const onMajority = lengths.sort((a, b) => b - a)[majorityOf(io.nodes.length) - 1]!;
  if (termBefore(io, onMajority) === io.disk.term.value) commitUpTo(s, io, onMajority);
  if (progress.next < io.disk.log.end) sendAppend(s, io, from, progress.next);
};

const onRefused = (s: State, io: IO<Spec>, from: NodeId, start: number, hint: number): void => {
  if (s.role.kind !== "leader") return;
  const progress = s.role.followers.get(from)!;
  // A late or duplicated refusal belongs to another position.
  if (start !== progress.next) return;
  progress.next = Math.max(hint, progress.matched);
  sendAppend(s, io, from, progress.next);
};

const raft: Module<Spec> = {
  name: "Raft",
  source: "my solution",
  disk: { term: 0, votedFor: null, log: "log" },
  init: () => ({ role: { kind: "follower" }, ticksLeft: 0, committed: 0 }),
  start(s, io) {
    resetElectionTimeout(s, io);
    io.timers.tick.set(tickMs);
  },
  upon: {
    request: {
      submit(s, io, command) {
        if (s.role.kind !== "leader") return;
        io.disk.log.append({ term: io.disk.term.value, command });
        replicate(s, io, s.role.followers);
      },
    },
    links: {
      deliver(s, io, from, message) {
        if (message.term < io.disk.term.value) return refuseOutdated(io, from, message);
        if (message.term > io.disk.term.value) adoptTerm(s, io, message.term);
        switch (message.kind) {
          case "request-vote":
            return onRequestVote(s, io, from, message);
          case "vote":
            return onVote(s, io, from, message.granted);
          case "append":
            return onAppend(s, io, from, message);
          case "appended":
            return onAppended(s, io, from, message.matched);
          case "refused":
            return onRefused(s, io, from, message.start, message.hint);
        }
      },
    },
    timer: {
      tick(s, io) {
        io.timers.tick.set(tickMs);
        s.ticksLeft -= 1;
        if (s.ticksLeft > 0) return;
        if (s.role.kind === "leader") replicate(s, io, s.role.followers);
        else startElection(s, io);
      },
    },
  },
};

export const protocol: Bound<ReplicatedLog> = stack(raft, { links: network() });
