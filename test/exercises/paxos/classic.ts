// One module, as in Paxos Made Simple. Only the proposer learns the decision.
import { type Bound, type IO, type Links, type Module, network, type Port, stack } from "quorate";

export const exercise = "paxos";

interface Consensus extends Port {
  readonly requests: { readonly propose: (value: string) => void };
  readonly indications: { readonly decide: (value: string) => void };
}

interface Proposal {
  readonly ballot: number;
  readonly value: string;
}

type Message =
  | { readonly kind: "prepare" | "accepted"; readonly ballot: number }
  | { readonly kind: "promise"; readonly ballot: number; readonly last: Proposal | null }
  | ({ readonly kind: "accept" } & Proposal);

interface Spec {
  provides: Consensus;
  uses: { links: Links<Message> };
  state: { phase: "idle" | "promise" | "accepted" | "decided"; best: Proposal; replies: number[] };
  disk: { ballot: number; promised: number; accepted: Proposal | null };
  timers: { retry: [] };
}

const prepare = (s: Spec["state"], io: IO<Spec>): void => {
  const round = Math.floor(Math.max(io.disk.ballot.value, io.disk.promised.value) / io.nodes.length) + 1;
  const ballot = round * io.nodes.length + io.self;
  io.disk.ballot.set(ballot);
  s.phase = "promise";
  s.replies = [];
  s.best = { ballot: 0, value: s.best.value };
  for (const to of io.nodes) io.links.send(to, { kind: "prepare", ballot });
  io.timers.retry.set({ from: 100, to: 200 });
};

const onReply = (s: Spec["state"], io: IO<Spec>, from: number, m: Message): void => {
  const ballot = io.disk.ballot.value;
  if (m.kind !== s.phase || m.ballot !== ballot || s.replies.includes(from)) return;
  s.replies.push(from);
  if (m.kind === "promise" && m.last !== null && m.last.ballot > s.best.ballot) s.best = m.last;
  if (2 * s.replies.length <= io.nodes.length) return;
  s.replies = [];
  if (m.kind === "promise") {
    s.phase = "accepted";
    for (const acceptor of io.nodes) io.links.send(acceptor, { kind: "accept", ballot, value: s.best.value });
  } else {
    s.phase = "decided";
    io.timers.retry.cancel();
    io.up.decide(s.best.value);
  }
};

const paxos: Module<Spec> = {
  name: "Paxos",
  source: "Lamport 2001",
  disk: { ballot: 0, promised: 0, accepted: null },
  init: () => ({ phase: "idle", best: { ballot: 0, value: "" }, replies: [] }),
  upon: {
    request: {
      propose(s, io, value) {
        if (s.phase === "decided") return io.up.decide(s.best.value);
        s.best = { ballot: 0, value };
        prepare(s, io);
      },
    },
    links: {
      deliver(s, io, from, m) {
        if (m.kind === "promise" || m.kind === "accepted") return onReply(s, io, from, m);
        const { ballot } = m;
        if (ballot < io.disk.promised.value) return;
        io.disk.promised.set(ballot);
        if (m.kind !== "accept") return io.links.send(from, { kind: "promise", ballot, last: io.disk.accepted.value });
        io.disk.accepted.set({ ballot, value: m.value });
        io.links.send(from, { kind: "accepted", ballot });
      },
    },
    timer: { retry: prepare },
  },
};

export const protocol: Bound<Consensus> = stack(paxos, { links: network() });
