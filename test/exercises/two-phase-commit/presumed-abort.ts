// Presumed abort: the coordinator writes only a commit to disk, and participants in doubt inquire.
import { type Bound, type IO, type Links, type Module, type NodeId, network, type Port, stack } from "quorate";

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
  | { readonly kind: "prepare" }
  | { readonly kind: "vote"; readonly vote: Vote }
  | { readonly kind: "inquire" }
  | { readonly kind: "outcome"; readonly outcome: Outcome };

const coordinatorId = 0;
const retryMs = 100;
const deadlineMs = 400;

interface Coordinating {
  provides: Coordinator;
  uses: { links: Links<Message> };
  state: { outcome: Outcome | null; missing: Set<NodeId> };
  disk: { committed: boolean };
  timers: { retry: []; deadline: [] };
}

const participantsOf = (nodes: readonly NodeId[]): NodeId[] => nodes.filter((node) => node !== coordinatorId);

const requestVotes = (s: Coordinating["state"], io: IO<Coordinating>): void => {
  for (const node of s.missing) io.links.send(node, { kind: "prepare" });
  io.timers.retry.set(retryMs);
};

const conclude = (s: Coordinating["state"], io: IO<Coordinating>, outcome: Outcome): void => {
  if (outcome === "commit") io.disk.committed.set(true);
  s.outcome = outcome;
  io.timers.retry.cancel();
  io.timers.deadline.cancel();
  for (const node of participantsOf(io.nodes)) io.links.send(node, { kind: "outcome", outcome });
  io.up.decide(outcome);
};

const coordinating: Module<Coordinating> = {
  name: "coordinator",
  source: "my solution",
  disk: { committed: false },
  init: ({ nodes }) => ({ outcome: null, missing: new Set(participantsOf(nodes)) }),
  start(s, io) {
    // An earlier incarnation may have aborted, which leaves no record.
    if (io.incarnation > 0) s.outcome = io.disk.committed.value ? "commit" : "abort";
  },
  upon: {
    request: {
      commit(s, io) {
        if (s.outcome !== null) return io.up.decide(s.outcome);
        requestVotes(s, io);
        io.timers.deadline.set(deadlineMs);
      },
    },
    links: {
      deliver(s, io, from, message) {
        if (message.kind === "inquire" && s.outcome !== null) {
          io.links.send(from, { kind: "outcome", outcome: s.outcome });
        } else if (message.kind === "vote" && s.outcome === null) {
          if (message.vote === "no") return conclude(s, io, "abort");
          s.missing.delete(from);
          if (s.missing.size === 0) conclude(s, io, "commit");
        }
      },
    },
    timer: {
      retry(s, io) {
        requestVotes(s, io);
      },
      deadline(s, io) {
        io.up.gaveUp();
        conclude(s, io, "abort");
      },
    },
  },
};

interface Participating {
  provides: Participant;
  uses: { links: Links<Message> };
  state: { asked: boolean };
  disk: { status: "working" | "prepared" | Outcome };
  timers: { inquire: [] };
}

const sendVote = (io: IO<Participating>): void =>
  io.links.send(coordinatorId, { kind: "vote", vote: io.disk.status.value === "abort" ? "no" : "yes" });

const finish = (io: IO<Participating>, outcome: Outcome): void => {
  io.disk.status.set(outcome);
  io.timers.inquire.cancel();
  io.up.decide(outcome);
};

const participating: Module<Participating> = {
  name: "participant",
  source: "my solution",
  disk: { status: "working" },
  init: () => ({ asked: false }),
  start(_s, io) {
    if (io.disk.status.value === "prepared") io.timers.inquire.set(retryMs);
  },
  upon: {
    request: {
      vote(s, io, vote) {
        const status = io.disk.status.value;
        if (status === "commit" || status === "abort") return io.up.decide(status);
        if (status === "prepared") return;
        if (vote === "yes") {
          io.disk.status.set("prepared");
          io.timers.inquire.set(retryMs);
        } else {
          finish(io, "abort");
        }
        if (s.asked) sendVote(io);
      },
    },
    links: {
      deliver(s, io, _from, message) {
        const status = io.disk.status.value;
        if (message.kind === "prepare") {
          s.asked = true;
          if (status !== "working") sendVote(io);
        } else if (message.kind === "outcome" && status !== message.outcome) {
          finish(io, message.outcome);
        }
      },
    },
    timer: {
      inquire(_s, io) {
        io.links.send(coordinatorId, { kind: "inquire" });
        io.timers.inquire.set(retryMs);
      },
    },
  },
};

export const coordinator: Bound<Coordinator> = stack(coordinating, { links: network() });
export const participant: Bound<Participant> = stack(participating, { links: network() });
