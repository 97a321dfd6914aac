// Paxos with ballots of round and proposer, and refusals that tell a proposer which round to exceed.
import {
  type Bound,
  type IO,
  type Links,
  type Module,
  majorityOf,
  type NodeId,
  network,
  type Port,
  stack,
} from "quorate";

export const exercise = "paxos";

interface Consensus extends Port {
  readonly requests: { readonly propose: (value: string) => void };
  readonly indications: { readonly decide: (value: string) => void };
}

interface Ballot {
  readonly round: number;
  readonly proposer: NodeId;
}

interface Proposal {
  readonly ballot: Ballot;
  readonly value: string;
}

type Message =
  | { readonly kind: "prepare"; readonly ballot: Ballot }
  | { readonly kind: "promise"; readonly ballot: Ballot; readonly accepted: Proposal | null }
  | { readonly kind: "accept"; readonly ballot: Ballot; readonly value: string }
  | { readonly kind: "accepted"; readonly ballot: Ballot }
  | { readonly kind: "refused"; readonly ballot: Ballot; readonly promised: Ballot }
  | { readonly kind: "chosen"; readonly value: string };

interface Attempt {
  readonly phase: "prepare" | "accept";
  readonly ballot: Ballot;
  readonly voters: Set<NodeId>;
  value: string;
  /** The highest ballot that a promise has reported. */
  adoptedFrom: Ballot | null;
}

interface State {
  proposal: string | null;
  attempt: Attempt | null;
  /** The highest round in a refusal. */
  highestRound: number;
  decision: string | null;
}

interface Spec {
  provides: Consensus;
  uses: { links: Links<Message> };
  state: State;
  disk: { round: number; promised: Ballot; accepted: Proposal | null };
  timers: { retry: [] };
}

const compare = (a: Ballot, b: Ballot): number => a.round - b.round || a.proposer - b.proposer;

const sendToAll = (io: IO<Spec>, message: Message): void => {
  for (const node of io.nodes) io.links.send(node, message);
};

const startBallot = (s: State, io: IO<Spec>, value: string): void => {
  const round = Math.max(io.disk.round.value, s.highestRound) + 1;
  io.disk.round.set(round);
  const ballot = { round, proposer: io.self };
  s.attempt = { phase: "prepare", ballot, voters: new Set(), value, adoptedFrom: null };
  sendToAll(io, { kind: "prepare", ballot });
  io.timers.retry.set({ from: 100, to: 200 });
};

const attemptOf = ({ attempt }: State, ballot: Ballot): Attempt | null =>
  attempt !== null && compare(attempt.ballot, ballot) === 0 ? attempt : null;

const onPrepare = (io: IO<Spec>, from: NodeId, ballot: Ballot): void => {
  const promised = io.disk.promised.value;
  if (compare(ballot, promised) < 0) return io.links.send(from, { kind: "refused", ballot, promised });
  io.disk.promised.set(ballot);
  io.links.send(from, { kind: "promise", ballot, accepted: io.disk.accepted.value });
};

const onAccept = (io: IO<Spec>, from: NodeId, ballot: Ballot, value: string): void => {
  const promised = io.disk.promised.value;
  if (compare(ballot, promised) < 0) return io.links.send(from, { kind: "refused", ballot, promised });
  io.disk.promised.set(ballot);
  io.disk.accepted.set({ ballot, value });
  io.links.send(from, { kind: "accepted", ballot });
};

const onPromise = (s: State, io: IO<Spec>, from: NodeId, ballot: Ballot, accepted: Proposal | null): void => {
  const attempt = attemptOf(s, ballot);
  if (attempt?.phase !== "prepare") return;
  attempt.voters.add(from);
  if (accepted !== null && (attempt.adoptedFrom === null || compare(accepted.ballot, attempt.adoptedFrom) > 0)) {
    attempt.adoptedFrom = accepted.ballot;
    attempt.value = accepted.value;
  }
  if (attempt.voters.size < majorityOf(io.nodes.length)) return;
  s.attempt = { ...attempt, phase: "accept", voters: new Set() };
  sendToAll(io, { kind: "accept", ballot, value: attempt.value });
};

const learn = (s: State, io: IO<Spec>, value: string): void => {
  if (s.decision !== null) return;
  s.decision = value;
  s.attempt = null;
  io.timers.retry.cancel();
  io.up.decide(value);
};

const onAccepted = (s: State, io: IO<Spec>, from: NodeId, ballot: Ballot): void => {
  const attempt = attemptOf(s, ballot);
  if (attempt?.phase !== "accept") return;
  attempt.voters.add(from);
  if (attempt.voters.size < majorityOf(io.nodes.length)) return;
  learn(s, io, attempt.value);
  sendToAll(io, { kind: "chosen", value: attempt.value });
};

/** The proposer abandons a refused ballot, and leaves its rival time until the retry. */
const onRefused = (s: State, ballot: Ballot, promised: Ballot): void => {
  s.highestRound = Math.max(s.highestRound, promised.round);
  if (attemptOf(s, ballot) !== null) s.attempt = null;
};

const paxos: Module<Spec> = {
  name: "Paxos",
  source: "my solution",
  disk: { round: 0, promised: { round: 0, proposer: 0 }, accepted: null },
  init: () => ({ proposal: null, attempt: null, highestRound: 0, decision: null }),
  upon: {
    request: {
      propose(s, io, value) {
        if (s.decision !== null) return io.up.decide(s.decision);
        s.proposal = value;
        startBallot(s, io, value);
      },
    },
    links: {
      deliver(s, io, from, message) {
        switch (message.kind) {
          case "prepare":
            return onPrepare(io, from, message.ballot);
          case "promise":
            return onPromise(s, io, from, message.ballot, message.accepted);
          case "accept":
            return onAccept(io, from, message.ballot, message.value);
          case "accepted":
            return onAccepted(s, io, from, message.ballot);
          case "refused":
            return onRefused(s, message.ballot, message.promised);
          case "chosen":
            return learn(s, io, message.value);
        }
      },
    },
    timer: {
      retry(s, io) {
        if (s.proposal !== null) startBallot(s, io, s.proposal);
      },
    },
  },
};

export const protocol: Bound<Consensus> = stack(paxos, { links: network() });
