import {
  type Bound,
  byKey,
  type IO,
  type Links,
  type Module,
  type NodeId,
  network,
  stack,
} from "../../../model/index.ts";
import type { AtomicCommit } from "./total-order-commit.ts";
import type { CommitVote, Coordination, Decision, Participation } from "./transaction.ts";

/** A process is uncertain after its yes, and committable once it knows that all voted yes. */
type Phase = "working" | "uncertain" | "committable" | Decision;

type Message =
  | { readonly kind: "prepare" | "precommit" | "acknowledge" | "state?" }
  | { readonly kind: "vote"; readonly vote: CommitVote }
  | { readonly kind: "state"; readonly phase: Phase }
  | { readonly kind: "decide"; readonly decision: Decision };

interface State {
  phase: Phase;
  vote: CommitVote | null;
  isAsked: boolean;
  /** As coordinator: the replies that it collects, and the participants that have not sent theirs. */
  awaits: "vote" | "state" | "acknowledge" | null;
  missing: readonly NodeId[];
}

interface ThreePhaseSpec {
  provides: {
    requests: Coordination["requests"] & Participation["requests"];
    indications: Coordination["indications"];
  };
  uses: { links: Links<Message> };
  state: State;
  timers: { round: []; takeOver: [] };
}

/** Options of three-phase commit. */
export interface ThreePhaseOptions {
  readonly coordinator: NodeId;
  /** In the order in which they replace the coordinator. */
  readonly participants: readonly NodeId[];
  /** Milliseconds to wait for replies. Must exceed the longest round trip. */
  readonly roundMs: number;
  /** A known bug to inject. */
  readonly bug?: "commits-without-precommit" | "decides-alone-on-timeout" | undefined;
}

type Io = IO<ThreePhaseSpec>;

const isDecision = (phase: Phase): phase is Decision => phase === "commit" || phase === "abort";
const replyKinds = { prepare: "vote", "state?": "state", precommit: "acknowledge" } as const;

const decide = (s: State, io: Io, decision: Decision): void => {
  if (isDecision(s.phase)) return;
  s.phase = decision;
  s.awaits = null;
  io.timers.round.cancel();
  io.timers.takeOver.cancel();
  io.up.decide(decision);
};

const transaction = ({ coordinator, participants, roundMs, bug }: ThreePhaseOptions): Module<ThreePhaseSpec> => {
  const others = (io: Io): readonly NodeId[] => participants.filter((node) => node !== io.self);

  // A coordinator needs less than three rounds. So when it is a participant's turn to take over, all earlier
  // coordinators have finished or crashed.
  const awaitTurn = (io: Io): void => io.timers.takeOver.set(3 * roundMs * (participants.indexOf(io.self) + 1));

  const announce = (s: State, io: Io, decision: Decision): void => {
    decide(s, io, decision);
    for (const node of others(io)) io.links.send(node, { kind: "decide", decision });
  };

  const beginRound = (s: State, io: Io, kind: keyof typeof replyKinds): void => {
    s.awaits = replyKinds[kind];
    s.missing = others(io);
    for (const node of s.missing) io.links.send(node, { kind });
    io.timers.round.set(roundMs);
  };

  /** Every participant has replied, or is taken for dead. */
  const endRound = (s: State, io: Io): void => {
    if (s.awaits === "vote" && s.missing.length === 0) s.phase = "committable";
    // No process commits while a live one is uncertain. So if all live ones are uncertain, none has committed.
    if (s.phase !== "committable") {
      io.up.gaveUp();
      return announce(s, io, "abort");
    }
    const isNoneUncertain = s.awaits === "acknowledge" || bug === "commits-without-precommit";
    if (isNoneUncertain) announce(s, io, "commit");
    else beginRound(s, io, "precommit");
  };

  const collect = (s: State, io: Io, from: NodeId, m: Message): void => {
    if (m.kind !== s.awaits) return;
    if (m.kind === "vote" && m.vote === "no") return announce(s, io, "abort");
    if (m.kind === "state" && isDecision(m.phase)) return announce(s, io, m.phase);
    if (m.kind === "state" && m.phase === "committable") s.phase = "committable";
    s.missing = s.missing.filter((node) => node !== from);
    if (s.missing.length === 0) endRound(s, io);
  };

  return {
    name: "three-phase commit",
    source: "Skeen 1981; Bernstein, Hadzilacos, Goodman 1987, 7.5",
    init: () => ({ phase: "working", vote: null, isAsked: false, awaits: null, missing: [] }),
    whenever(s, io) {
      if (s.phase !== "working" || !s.isAsked || s.vote === null) return;
      io.links.send(coordinator, { kind: "vote", vote: s.vote });
      if (s.vote === "yes") s.phase = "uncertain";
      else decide(s, io, "abort");
    },
    upon: {
      request: {
        commit(s, io) {
          if (s.phase === "working" && s.awaits === null) beginRound(s, io, "prepare");
        },
        vote(s, io, vote) {
          s.vote ??= vote;
          if (s.phase === "working" && !s.isAsked) awaitTurn(io);
        },
      },
      links: {
        deliver(s, io, from, m) {
          switch (m.kind) {
            case "prepare":
              s.isAsked = true;
              if (s.phase === "working") awaitTurn(io);
              return;
            case "precommit":
              if (s.phase === "uncertain") s.phase = "committable";
              return io.links.send(from, { kind: "acknowledge" });
            case "decide":
              return decide(s, io, m.decision);
            case "state?":
              if (s.phase === "working") {
                io.up.gaveUp();
                decide(s, io, "abort");
              }
              return io.links.send(from, { kind: "state", phase: s.phase });
            default:
              return collect(s, io, from, m);
          }
        },
      },
      timer: {
        round: endRound,
        takeOver(s, io) {
          // Without this participant's vote, the transaction cannot have committed.
          if (s.phase === "working") return endRound(s, io);
          if (bug === "decides-alone-on-timeout") return decide(s, io, s.phase === "committable" ? "commit" : "abort");
          beginRound(s, io, "state?");
        },
      },
    },
  };
};

/**
 * Three-phase commit: between the votes and the commit, the coordinator tells all participants that all voted yes. If it
 * crashes, a participant takes over and can decide from the states of the live ones. This relies on timeouts: across a
 * partition, each side takes the other for dead, and they may decide differently. Only the coordinator calls `commit`.
 *
 * Source: Skeen 1981, Nonblocking Commit Protocols; Bernstein, Hadzilacos, Goodman 1987, 7.5.
 */
export const threePhaseCommit = (options: ThreePhaseOptions): Bound<AtomicCommit> =>
  byKey(stack(transaction(options), { links: network() }));
