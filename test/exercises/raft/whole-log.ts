// The leader begins its term with a no-op, and sends its whole log with each heartbeat. One record holds all durable data.
import { type Bound, type IO, type Links, type Module, network, type Port, stack } from "quorate";

export const exercise = "raft";

interface ReplicatedLog extends Port {
  readonly requests: { readonly submit: (command: string) => void };
  readonly indications: { readonly elected: (term: number) => void; readonly apply: (command: string) => void };
}

type Entries = readonly (readonly [term: number, command: string | null])[];

interface Durable {
  readonly term: number;
  readonly vote: number;
  readonly entries: Entries;
}

type Message = { readonly term: number } & (
  | { type: "elect"; last: number; length: number }
  | { type: "vote" }
  | { type: "log"; entries: Entries; committed: number }
  | { type: "have"; length: number }
);

interface State {
  voters: number[];
  /** What each follower has; null unless this server leads. */
  lengths: Map<number, number> | null;
  committed: number;
}

interface Spec {
  provides: ReplicatedLog;
  uses: { links: Links<Message> };
  state: State;
  disk: { all: Durable };
  timers: { tick: [] };
}
type Io = IO<Spec>;

const write = (io: Io, change: Partial<Durable>): void => io.disk.all.set({ ...io.disk.all.value, ...change });
const lastTerm = (entries: Entries): number => entries.at(-1)?.[0] ?? 0;
const wait = (io: Io): void => io.timers.tick.set({ from: 200, to: 400 });
const isNewer = (last: number, length: number, entries: Entries): boolean =>
  (last - lastTerm(entries) || length - entries.length) >= 0;

const commit = (s: State, io: Io, length: number): void => {
  for (const [, command] of io.disk.all.value.entries.slice(s.committed, length))
    if (command !== null) io.up.apply(command);
  s.committed = Math.max(s.committed, length);
};

const tick = (s: State, io: Io): void => {
  if (s.lengths === null) {
    write(io, { term: io.disk.all.value.term + 1, vote: io.self });
    s.voters = [io.self];
    wait(io);
  } else io.timers.tick.set(40);
  const { term, entries } = io.disk.all.value;
  const message: Message =
    s.lengths === null
      ? { type: "elect", term, last: lastTerm(entries), length: entries.length }
      : { type: "log", term, entries, committed: s.committed };
  for (const to of io.nodes) if (to !== io.self) io.links.send(to, message);
};

const receive = (s: State, io: Io, from: number, m: Message): void => {
  const { term, vote, entries } = io.disk.all.value;
  if (m.type === "elect" && (vote === -1 || vote === from) && isNewer(m.last, m.length, entries)) {
    write(io, { vote: from });
    wait(io);
    io.links.send(from, { type: "vote", term });
  } else if (m.type === "vote" && s.voters.length > 0 && !s.voters.includes(from)) {
    if (2 * s.voters.push(from) <= io.nodes.length) return;
    Object.assign(s, { voters: [], lengths: new Map() });
    write(io, { entries: [...entries, [term, null]] });
    io.up.elected(term);
    tick(s, io);
  } else if (m.type === "log") {
    s.voters = [];
    wait(io);
    if (!isNewer(term, m.entries.length, entries)) return;
    if (lastTerm(entries) < term || m.entries.length > entries.length) write(io, { entries: m.entries });
    commit(s, io, m.committed);
    io.links.send(from, { type: "have", term, length: m.entries.length });
  } else if (m.type === "have" && s.lengths !== null) {
    s.lengths.set(from, Math.max(m.length, s.lengths.get(from) ?? 0));
    const sorted = [entries.length, ...s.lengths.values()].sort((a, b) => b - a);
    commit(s, io, sorted[Math.floor(io.nodes.length / 2)] ?? 0);
  }
};

const raft: Module<Spec> = {
  name: "Raft with whole logs",
  source: "Ongaro and Ousterhout 2014",
  disk: { all: { term: 0, vote: -1, entries: [] } },
  init: () => ({ voters: [], lengths: null, committed: 0 }),
  start: (_s, io) => wait(io),
  upon: {
    request: {
      submit(s, io, command) {
        const { term, entries } = io.disk.all.value;
        if (s.lengths !== null) write(io, { entries: [...entries, [term, command]] });
      },
    },
    links: {
      deliver(s, io, from, m) {
        if (m.term > io.disk.all.value.term) {
          write(io, { term: m.term, vote: -1 });
          if (s.lengths !== null) wait(io);
          Object.assign(s, { voters: [], lengths: null });
        }
        const { term } = io.disk.all.value;
        if (m.term === term) receive(s, io, from, m);
        else if (m.type === "log") io.links.send(from, { type: "have", term, length: 0 });
      },
    },
    timer: { tick },
  },
};

export const protocol: Bound<ReplicatedLog> = stack(raft, { links: network() });
