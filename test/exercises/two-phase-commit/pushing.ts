// The coordinator drives both phases, and retransmits until every participant has answered.
import { type Bound, type IO, type Links, type Module, network, type Port, stack } from "quorate";

export const exercise = "two-phase-commit";

type Vote = "yes" | "no";
type Outcome = "commit" | "abort";

interface Indications {
  readonly decide: (outcome: Outcome) => void;
  readonly gaveUp: () => void;
}
interface Coordinator extends Port {
  readonly requests: { readonly commit: () => void };
  readonly indications: Indications;
}
interface Participant extends Port {
  readonly requests: { readonly vote: (vote: Vote) => void };
  readonly indications: Indications;
}

type Message =
  | { readonly kind: "prepare" | "ack" }
  | { readonly kind: "vote"; readonly vote: Vote }
  | { readonly kind: "outcome"; readonly outcome: Outcome };

interface Spec {
  provides: Coordinator;
  uses: { links: Links<Message> };
  state: { isVoting: boolean; missing: number[] };
  disk: { outcome: Outcome | null };
  timers: { retry: []; timeout: [] };
}

const resend = (s: Spec["state"], io: IO<Spec>): void => {
  const outcome = io.disk.outcome.value;
  for (const to of s.missing) io.links.send(to, outcome === null ? { kind: "prepare" } : { kind: "outcome", outcome });
  if (s.missing.length > 0) io.timers.retry.set(100);
};

const askAll = (s: Spec["state"], io: IO<Spec>): void => {
  s.missing = io.nodes.filter((node) => node !== io.self);
  resend(s, io);
};

const conclude = (s: Spec["state"], io: IO<Spec>, outcome: Outcome): void => {
  s.isVoting = false;
  io.timers.timeout.cancel();
  io.disk.outcome.set(outcome);
  io.up.decide(outcome);
  askAll(s, io);
};

const coordinating: Module<Spec> = {
  name: "coordinator",
  source: "Gray 1978",
  disk: { outcome: null },
  init: () => ({ isVoting: false, missing: [] }),
  start(s, io) {
    if (io.disk.outcome.value !== null) askAll(s, io);
  },
  upon: {
    request: {
      commit(s, io) {
        if (io.disk.outcome.value !== null) return io.up.decide(io.disk.outcome.value);
        s.isVoting = true;
        io.timers.timeout.set(300);
        askAll(s, io);
      },
    },
    links: {
      deliver(s, io, from, m) {
        if (m.kind === "ack" && !s.isVoting) s.missing = s.missing.filter((node) => node !== from);
        if (m.kind !== "vote" || !s.isVoting) return;
        if (m.vote === "no") return conclude(s, io, "abort");
        s.missing = s.missing.filter((voter) => voter !== from);
        if (s.missing.length === 0) conclude(s, io, "commit");
      },
    },
    timer: {
      retry: resend,
      timeout(s, io) {
        io.up.gaveUp();
        conclude(s, io, "abort");
      },
    },
  },
};

const participating: Module<{
  provides: Participant;
  uses: { links: Links<Message> };
  state: { isAsked: boolean };
  disk: { vote: Vote | null; learned: Outcome | null };
}> = {
  name: "participant",
  source: "Gray 1978",
  disk: { vote: null, learned: null },
  init: () => ({ isAsked: false }),
  whenever(s, io) {
    const vote = io.disk.vote.value;
    if (!s.isAsked || vote === null) return;
    s.isAsked = false;
    io.links.send(0, { kind: "vote", vote });
  },
  upon: {
    request: {
      vote(_s, io, vote) {
        if (io.disk.learned.value !== null) return io.up.decide(io.disk.learned.value);
        if (io.disk.vote.value === null) io.disk.vote.set(vote);
      },
    },
    links: {
      deliver(s, io, from, m) {
        if (m.kind === "prepare") s.isAsked = true;
        if (m.kind !== "outcome") return;
        if (io.disk.learned.value === null) {
          io.disk.learned.set(m.outcome);
          io.up.decide(m.outcome);
        }
        io.links.send(from, { kind: "ack" });
      },
    },
  },
};

export const coordinator: Bound<Coordinator> = stack(coordinating, { links: network() });
export const participant: Bound<Participant> = stack(participating, { links: network() });
