// Participants repeat their votes until the coordinator replies. A participant that votes no aborts at once.
import { type Bound, type IO, type Links, type Log, type Module, network, type Port, stack } from "quorate";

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

const coordinating: Module<{
  provides: Coordinator;
  uses: { links: Links<Vote | Outcome> };
  state: { isAsked: boolean; votes: Map<number, string>; outcome: Outcome | null };
  disk: { log: Log<Outcome> };
  timers: { deadline: [] };
}> = {
  name: "coordinator",
  source: "Gray 1978",
  disk: { log: "log" },
  init: () => ({ isAsked: false, votes: new Map(), outcome: null }),
  start(s, io) {
    if (io.disk.log.end > 0) s.outcome = io.disk.log.at(0);
  },
  whenever(s, io) {
    if (!s.isAsked) return;
    if (s.outcome === null) {
      const isRefused = [...s.votes.values()].includes("no");
      if (!isRefused && s.votes.size < io.nodes.length - 1) return;
      s.outcome = isRefused ? "abort" : "commit";
      io.disk.log.append(s.outcome);
      for (const to of io.nodes.slice(1)) io.links.send(to, s.outcome);
    }
    s.isAsked = false;
    io.timers.deadline.cancel();
    io.up.decide(s.outcome);
  },
  upon: {
    request: {
      commit(s, io) {
        s.isAsked = true;
        io.timers.deadline.set(450);
      },
    },
    links: {
      deliver(s, io, from, vote) {
        if (s.outcome !== null) io.links.send(from, s.outcome);
        else s.votes.set(from, vote);
      },
    },
    timer: {
      deadline(s, io) {
        io.up.gaveUp();
        s.votes.set(io.self, "no");
      },
    },
  },
};

interface Spec {
  provides: Participant;
  uses: { links: Links<Vote | Outcome> };
  state: Record<never, never>;
  disk: { vote: Vote | null };
  timers: { poll: [] };
}

const poll = (_s: unknown, io: IO<Spec>): void => {
  io.links.send(0, io.disk.vote.value!);
  io.timers.poll.set(80);
};

const participating: Module<Spec> = {
  name: "participant",
  source: "Gray 1978",
  disk: { vote: null },
  init: () => ({}),
  upon: {
    request: {
      vote(s, io, vote) {
        if (io.disk.vote.value === null) io.disk.vote.set(vote);
        if (io.disk.vote.value === "no") io.up.decide("abort");
        poll(s, io);
      },
    },
    links: {
      deliver(_s, io, _from, outcome) {
        io.timers.poll.cancel();
        io.up.decide(outcome as Outcome);
      },
    },
    timer: { poll },
  },
};

export const coordinator: Bound<Coordinator> = stack(coordinating, { links: network() });
export const participant: Bound<Participant> = stack(participating, { links: network() });
