import {
  type Bound,
  byKey,
  type IO,
  type Links,
  type Module,
  majorityOf,
  type NodeId,
  network,
  stack,
} from "../../../model/index.ts";
import { highestAccepted, type Vote } from "../consensus/paxos/index.ts";
import type {
  CommitVote,
  Coordination,
  Decision,
  Participation,
  TransactionCoordinator,
  TransactionParticipant,
} from "./transaction.ts";

/** What an acceptor has accepted in the Paxos instance of each participant. */
type Accepted = readonly (Vote<CommitVote> | null)[];

type Message =
  | { readonly kind: "prepare" | "outcome?" }
  /** Phase 2a of ballot 0, which belongs to the participant and needs no phase 1. */
  | { readonly kind: "vote"; readonly vote: CommitVote }
  | { readonly kind: "phase1a"; readonly ballot: number }
  | { readonly kind: "phase1b"; readonly ballot: number; readonly accepted: Accepted }
  | { readonly kind: "phase2a" | "phase2b"; readonly ballot: number; readonly votes: readonly CommitVote[] }
  | { readonly kind: "decide"; readonly decision: Decision };

/** Options of Paxos Commit. */
export interface PaxosCommitOptions {
  /**
   * 2F + 1 acceptors tolerate F failures. Each acceptor can lead. The first is the initial leader, which calls
   * `commit`.
   */
  readonly acceptors: readonly NodeId[];
  readonly participants: readonly NodeId[];
  /** Milliseconds without an outcome after which a new ballot begins. */
  readonly timeoutMs: number;
  /** A known bug to inject. */
  readonly bug?: "leader-aborts-on-timeout" | "ignores-accepted-votes" | "accepts-late-vote" | undefined;
}

interface AcceptorSpec {
  provides: Coordination;
  uses: { links: Links<Message> };
  /** The state of the leader's role. */
  state: {
    ballot: number | null;
    attempts: number;
    readonly promises: Map<NodeId, Accepted>;
    readonly acceptances: Set<NodeId>;
    decision: Decision | null;
  };
  disk: { promised: number; accepted: Accepted };
  timers: { newBallot: [] };
}

type State = AcceptorSpec["state"];
type Io = IO<AcceptorSpec>;

const source = "Gray, Lamport 2006, Consensus on Transaction Commit";

const acceptor = ({ acceptors, participants, timeoutMs, bug }: PaxosCommitOptions): Module<AcceptorSpec> => {
  const majority = majorityOf(acceptors.length);

  const decide = (s: State, io: Io, decision: Decision): void => {
    s.decision = decision;
    s.ballot = null;
    io.timers.newBallot.cancel();
    io.up.decide(decision);
    for (const node of participants) io.links.send(node, { kind: "decide", decision });
  };

  const newBallot = (s: State, io: Io): void => {
    if (bug === "leader-aborts-on-timeout") return decide(s, io, "abort");
    const round = Math.floor(io.disk.promised.value / acceptors.length) + 1;
    s.ballot = round * acceptors.length + acceptors.indexOf(io.self);
    // The promise also keeps this leader from using the ballot again after a crash.
    io.disk.promised.set(s.ballot);
    s.promises.clear();
    s.acceptances.clear();
    for (const node of acceptors) io.links.send(node, { kind: "phase1a", ballot: s.ballot });
    s.attempts = Math.min(s.attempts + 1, 8);
    io.timers.newBallot.set({ from: s.attempts * timeoutMs, to: 2 * s.attempts * timeoutMs });
  };

  const acceptVote = (io: Io, participant: NodeId, value: CommitVote): void => {
    const mayAccept = io.disk.promised.value === 0 || bug === "accepts-late-vote";
    if (!mayAccept) return io.note("too late: has promised a higher ballot");
    const accepted = io.disk.accepted.value.with(participants.indexOf(participant), { ballot: 0, value });
    io.disk.accepted.set(accepted);
    if (accepted.every((vote) => vote !== null))
      io.links.send(acceptors[0]!, { kind: "phase2b", ballot: 0, votes: accepted.map((vote) => vote.value) });
  };

  const countPromise = (
    s: State,
    io: Io,
    from: NodeId,
    { ballot, accepted }: Extract<Message, { kind: "phase1b" }>,
  ): void => {
    if (ballot !== s.ballot || s.promises.size === majority) return;
    if (s.promises.set(from, accepted).size < majority) return;
    const found = participants.map((_, instance) => {
      const promises = [...s.promises].map(([node, all]) => ({ acceptor: node, accepted: all[instance] ?? null }));
      return bug === "ignores-accepted-votes" ? null : highestAccepted(promises);
    });
    // If no acceptor of a majority has accepted a participant's vote, no vote was chosen for that participant. The
    // leader then proposes the vote "no" on its behalf.
    if (found.includes(null)) io.up.gaveUp();
    else io.mark("recovers all votes");
    const votes = found.map((vote) => vote?.value ?? "no");
    for (const node of acceptors) io.links.send(node, { kind: "phase2a", ballot, votes });
  };

  return {
    name: "Paxos Commit acceptor and leader",
    source,
    marks: ["recovers all votes"],
    disk: { promised: 0, accepted: participants.map(() => null) },
    init: () => ({ ballot: null, attempts: 0, promises: new Map(), acceptances: new Set(), decision: null }),
    upon: {
      request: {
        commit(s, io) {
          if (s.ballot !== null || s.decision !== null) return io.note("has begun already");
          s.ballot = 0;
          for (const node of participants) io.links.send(node, { kind: "prepare" });
          io.timers.newBallot.set(timeoutMs);
        },
      },
      links: {
        deliver(s, io, from, m) {
          const { promised, accepted } = io.disk;
          if (m.kind === "vote") acceptVote(io, from, m.vote);
          else if (m.kind === "phase1a" && m.ballot >= promised.value) {
            promised.set(m.ballot);
            io.links.send(from, { kind: "phase1b", ballot: m.ballot, accepted: accepted.value });
          } else if (m.kind === "phase1b") countPromise(s, io, from, m);
          else if (m.kind === "phase2a" && m.ballot >= promised.value) {
            promised.set(m.ballot);
            accepted.set(m.votes.map((value) => ({ ballot: m.ballot, value })));
            io.links.send(from, { ...m, kind: "phase2b" });
          } else if (m.kind === "phase2b" && m.ballot === s.ballot) {
            if (s.acceptances.add(from).size === majority) decide(s, io, m.votes.includes("no") ? "abort" : "commit");
          } else if (m.kind === "outcome?") {
            if (s.decision !== null) io.links.send(from, { kind: "decide", decision: s.decision });
            else if (s.ballot === null) newBallot(s, io);
          }
        },
      },
      timer: { newBallot },
    },
  };
};

const participant = ({
  acceptors,
  timeoutMs,
}: PaxosCommitOptions): Module<{
  provides: Participation;
  uses: { links: Links<Message> };
  state: { isAsked: boolean; hasDecided: boolean; leader: number };
  disk: { vote: CommitVote | null };
  timers: { doubt: [] };
}> => ({
  name: "Paxos Commit participant",
  source,
  disk: { vote: null },
  init: () => ({ isAsked: false, hasDecided: false, leader: 0 }),
  start(_s, io) {
    if (io.disk.vote.value === "yes") io.up.inDoubt();
    if (io.disk.vote.value !== null) io.timers.doubt.set(timeoutMs);
  },
  whenever(s, io) {
    const vote = io.disk.vote.value;
    if (!s.isAsked || vote === null) return;
    s.isAsked = false;
    for (const node of acceptors.slice(0, majorityOf(acceptors.length))) io.links.send(node, { kind: "vote", vote });
  },
  upon: {
    request: {
      vote(s, io, vote) {
        if (s.hasDecided || io.disk.vote.value !== null) return;
        io.disk.vote.set(vote);
        io.timers.doubt.set(timeoutMs);
      },
    },
    links: {
      deliver(s, io, _leader, m) {
        if (m.kind === "prepare") s.isAsked = true;
        if (m.kind !== "decide" || s.hasDecided) return;
        s.hasDecided = true;
        io.timers.doubt.cancel();
        io.up.decide(m.decision);
      },
    },
    timer: {
      doubt(s, io) {
        s.leader = (s.leader + 1) % acceptors.length;
        io.links.send(acceptors[s.leader]!, { kind: "outcome?" });
        io.timers.doubt.set(2 * timeoutMs);
      },
    },
  },
});

/**
 * Paxos Commit, as a stack for each role. One instance of Paxos chooses the vote of each participant, and the
 * transaction commits if all choose yes. Any leader can complete the instances with a majority of the acceptors. With a
 * single acceptor this is two-phase commit.
 *
 * Source: Gray, Lamport 2006, Consensus on Transaction Commit.
 */
export const paxosCommit = (
  options: PaxosCommitOptions,
): { readonly acceptor: Bound<TransactionCoordinator>; readonly participant: Bound<TransactionParticipant> } => ({
  acceptor: byKey(stack(acceptor(options), { links: network() })),
  participant: byKey(stack(participant(options), { links: network() })),
});
