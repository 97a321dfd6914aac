// Figure 2 of the paper. Entries count from 1, so entry n is at place n - 1 of the log on disk.
import { type Bound, type IO, type Links, type Log, type Module, network, type Port, stack } from "quorate";

export const exercise = "raft";

interface ReplicatedLog extends Port {
  readonly requests: { readonly submit: (command: string) => void };
  readonly indications: { readonly elected: (term: number) => void; readonly apply: (command: string) => void };
}

interface Entry {
  readonly term: number;
  readonly command: string;
}

type Message = { readonly term: number } & (
  | { kind: "RequestVote"; length: number; lastTerm: number }
  | { kind: "Vote"; isGranted: boolean }
  | { kind: "Append"; previous: number; previousTerm: number; entries: Entry[]; commit: number }
  | { kind: "Appended"; isOk: boolean; index: number }
);

interface State {
  role: "follower" | "candidate" | "leader";
  votes: Set<number>;
  sent: number[];
  match: number[];
  applied: number;
}

interface Spec {
  provides: ReplicatedLog;
  uses: { links: Links<Message> };
  state: State;
  disk: { term: number; votedFor: number | null; log: Log<Entry> };
  timers: { election: []; heartbeat: [] };
}
type Io = IO<Spec>;

const othersOf = (io: Io): number[] => io.nodes.filter((node) => node !== io.self);
const termAt = (io: Io, n: number): number => (n === 0 ? 0 : io.disk.log.at(n - 1).term);
const awaitLeader = (_s: State, io: Io): void => io.timers.election.set({ from: 150, to: 300 });

const commit = (s: State, io: Io, n: number): void => {
  while (s.applied < n) io.up.apply(io.disk.log.at(s.applied++).command);
};

const replicate = (s: State, io: Io, to: number): void => {
  const { log, term } = io.disk;
  const previous = s.sent[to]!;
  const entries = Array.from({ length: log.end - previous }, (_, at) => log.at(previous + at));
  const previousTerm = termAt(io, previous);
  io.links.send(to, { kind: "Append", term: term.value, previous, previousTerm, entries, commit: s.applied });
};

const heartbeat = (s: State, io: Io): void => {
  for (const to of othersOf(io)) replicate(s, io, to);
  io.timers.heartbeat.set(50);
};

const onRequestVote = (s: State, io: Io, from: number, m: Message & { kind: "RequestVote" }): void => {
  const { term, votedFor } = io.disk;
  const lastTerm = termAt(io, io.disk.log.end);
  const isUpToDate = m.lastTerm > lastTerm || (m.lastTerm === lastTerm && m.length >= io.disk.log.end);
  const isGranted = m.term === term.value && (votedFor.value ?? from) === from && isUpToDate;
  if (isGranted) {
    votedFor.set(from);
    awaitLeader(s, io);
  }
  io.links.send(from, { kind: "Vote", term: term.value, isGranted });
};

const onVote = (s: State, io: Io, from: number): void => {
  if (s.role !== "candidate" || 2 * s.votes.add(from).size <= io.nodes.length) return;
  Object.assign(s, { role: "leader", sent: io.nodes.map(() => io.disk.log.end), match: io.nodes.map(() => 0) });
  io.timers.election.cancel();
  io.up.elected(io.disk.term.value);
  heartbeat(s, io);
};

const onAppend = (s: State, io: Io, from: number, m: Message & { kind: "Append" }): void => {
  const { log, term } = io.disk;
  if (m.term === term.value) {
    s.role = "follower";
    awaitLeader(s, io);
  }
  const isOk = m.term === term.value && m.previous <= log.end && termAt(io, m.previous) === m.previousTerm;
  if (!isOk) return io.links.send(from, { kind: "Appended", term: term.value, isOk, index: m.previous });
  for (const [at, entry] of m.entries.entries()) {
    const index = m.previous + at;
    if (index < log.end) if (termAt(io, index + 1) !== entry.term) log.cutFrom(index);
    if (index === log.end) log.append(entry);
  }
  const confirmed = m.previous + m.entries.length;
  commit(s, io, Math.min(m.commit, confirmed));
  io.links.send(from, { kind: "Appended", term: term.value, isOk, index: confirmed });
};

const onAppended = (s: State, io: Io, from: number, m: Message & { kind: "Appended" }): void => {
  if (m.isOk) {
    s.match[from] = Math.max(s.match[from]!, m.index);
    s.sent[from] = Math.max(s.sent[from]!, m.index);
  } else if (m.index === s.sent[from] && m.index > 0) {
    s.sent[from]--;
    replicate(s, io, from);
  }
  for (let n = io.disk.log.end; n > s.applied; n--) {
    const holders = s.match.filter((index) => index >= n).length + 1;
    if (2 * holders > io.nodes.length && termAt(io, n) === io.disk.term.value) commit(s, io, n);
  }
};

const raft: Module<Spec> = {
  name: "Raft",
  source: "Ongaro and Ousterhout 2014, figure 2",
  disk: { term: 0, votedFor: null, log: "log" },
  init: () => ({ role: "follower", votes: new Set(), sent: [], match: [], applied: 0 }),
  start: awaitLeader,
  upon: {
    request: {
      submit(s, io, command) {
        if (s.role !== "leader") return;
        io.disk.log.append({ term: io.disk.term.value, command });
        heartbeat(s, io);
      },
    },
    links: {
      deliver(s, io, from, m) {
        if (m.term > io.disk.term.value) {
          io.disk.term.set(m.term);
          io.disk.votedFor.set(null);
          if (s.role === "leader") awaitLeader(s, io);
          s.role = "follower";
          io.timers.heartbeat.cancel();
        }
        const isCurrent = m.term === io.disk.term.value;
        if (m.kind === "RequestVote") onRequestVote(s, io, from, m);
        if (m.kind === "Vote" && isCurrent && m.isGranted) onVote(s, io, from);
        if (m.kind === "Append") onAppend(s, io, from, m);
        if (m.kind === "Appended" && isCurrent && s.role === "leader") onAppended(s, io, from, m);
      },
    },
    timer: {
      election(s, io) {
        const [term, length] = [io.disk.term.value + 1, io.disk.log.end];
        io.disk.term.set(term);
        io.disk.votedFor.set(io.self);
        Object.assign(s, { role: "candidate", votes: new Set([io.self]) });
        awaitLeader(s, io);
        for (const to of othersOf(io))
          io.links.send(to, { kind: "RequestVote", term, length, lastTerm: termAt(io, length) });
      },
      heartbeat,
    },
  },
};

export const protocol: Bound<ReplicatedLog> = stack(raft, { links: network() });
