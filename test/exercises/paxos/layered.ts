// A retry loop above an abortable register. Acceptors report their whole state, and the decision is broadcast.
import { type Bound, type IO, type Links, type Module, network, type Port, stack } from "quorate";

export const exercise = "paxos";

interface Consensus extends Port {
  readonly requests: { readonly propose: (value: string) => void };
  readonly indications: { readonly decide: (value: string) => void };
}

interface Register extends Port {
  readonly requests: { readonly attempt: (value: string) => void };
  readonly indications: { readonly chosen: (value: string) => void };
}

interface Cell {
  readonly read: number;
  readonly written: number;
  readonly value: string | null;
}

type Message =
  | { readonly type: "access"; readonly rank: number; readonly value: string | null }
  | { readonly type: "cell"; readonly cell: Cell };

interface Spec {
  provides: Register;
  uses: { links: Links<Message> };
  state: { rank: number; highest: number; value: string; isWriting: boolean; cells: Map<number, Cell> };
  disk: { cell: Cell };
}

const access = (s: Spec["state"], io: IO<Spec>, isWriting: boolean): void => {
  Object.assign(s, { isWriting, cells: new Map() });
  const message = { type: "access", rank: s.rank, value: isWriting ? s.value : null } as const;
  for (const to of io.nodes) io.links.send(to, message);
};

const register: Module<Spec> = {
  name: "ranked register",
  source: "Lamport 2001",
  disk: { cell: { read: 0, written: 0, value: null } },
  init: () => ({ rank: 0, highest: 0, value: "", isWriting: false, cells: new Map() }),
  upon: {
    request: {
      attempt(s, io, value) {
        const { cell } = io.disk;
        s.rank = (Math.floor(Math.max(s.highest, cell.value.read) / 10) + 1) * 10 + io.self;
        // The proposer's own promise keeps it from using this rank again after a crash.
        cell.set({ ...cell.value, read: s.rank });
        s.value = value;
        access(s, io, false);
      },
    },
    links: {
      deliver(s, io, from, m) {
        const { cell } = io.disk;
        if (m.type === "access") {
          const write = m.value === null ? {} : { written: m.rank, value: m.value };
          if (m.rank >= cell.value.read) cell.set({ ...cell.value, read: m.rank, ...write });
          return io.links.send(from, { type: "cell", cell: cell.value });
        }
        if (m.cell.read > s.rank) s.highest = Math.max(s.highest, m.cell.read);
        if (s.rank === 0 || (s.isWriting ? m.cell.written : m.cell.read) !== s.rank) return;
        s.cells.set(from, m.cell);
        if (2 * s.cells.size <= io.nodes.length) return;
        if (s.isWriting) {
          s.rank = 0;
          return io.up.chosen(s.value);
        }
        s.value = [...s.cells.values()].sort((a, b) => b.written - a.written)[0]!.value ?? s.value;
        access(s, io, true);
      },
    },
  },
};

const consensus: Module<{
  provides: Consensus;
  uses: { register: Register; news: Links<string> };
  state: { decision: string | null; value: string; waitMs: number };
  timers: { again: [] };
}> = {
  name: "consensus",
  source: "Lamport 2001",
  init: () => ({ decision: null, value: "", waitMs: 80 }),
  upon: {
    request: {
      propose(s, io, value) {
        if (s.decision !== null) return io.up.decide(s.decision);
        io.register.attempt(value);
        s.value = value;
        io.timers.again.set({ from: 80, to: 160 });
      },
    },
    register: {
      chosen(_s, io, value) {
        for (const to of io.nodes) io.news.send(to, value);
      },
    },
    news: {
      deliver(s, io, _from, value) {
        s.decision = value;
        io.timers.again.cancel();
        io.up.decide(value);
      },
    },
    timer: {
      again(s, io) {
        io.register.attempt(s.value);
        s.waitMs = Math.min(2 * s.waitMs, 640);
        io.timers.again.set({ from: s.waitMs, to: 2 * s.waitMs });
      },
    },
  },
};

export const protocol: Bound<Consensus> = stack(consensus, {
  register: stack(register, { links: network() }),
  news: network(),
});
