import type { NodeId } from "../../../model/index.ts";
import { type Bound, byKey, type IO, type Links, type Log, type Module, network, stack } from "../../../model/index.ts";
import type { CommitFrame, CommitVote, Decision, Participation, TransactionParticipant } from "./transaction.ts";

/**
 * The state of a participant: before its vote, in doubt after it, or decided. These are INIT, READY, COMMIT and ABORT
 * in van Steen and Tanenbaum, Distributed Systems, 4th ed., figure 8.27.
 */
export type Phase = "init" | "ready" | Decision;

/** The durable state of a participant: that its work began, that it voted yes, and the outcome. */
interface ParticipantRecord {
  readonly phase: Phase;
  readonly participants: readonly NodeId[];
}

interface ParticipantState {
  phase: Phase;
  vote: CommitVote | null;
  /** Whether the coordinator has asked for a vote, and which other participants it named. */
  asked: boolean;
  participants: readonly NodeId[];
  /** Number of processes asked for the outcome in the current round; 0 before the first question. */
  questions: number;
}

interface ParticipantSpec {
  provides: Participation;
  uses: { links: Links<CommitFrame> };
  state: ParticipantState;
  disk: { log: Log<ParticipantRecord> };
  timers: { wait: []; doubt: [] };
}

/** The rules of a participant. */
export interface ParticipantRules {
  /**
   * Whether it may abort on its own: only before it has voted yes. Afterwards the others may have committed, so no
   * timeout, crash or question changes that.
   */
  readonly mayAbortAlone: (phase: Phase, at: "timeout" | "recovery" | "question") => boolean;
  /** Whether the yes vote is logged. If not, a participant that recovers believes that it hasn't voted. */
  readonly logsVote: () => boolean;
  /**
   * Whether the yes vote may be sent before it is durable. If so, a crash before the write completes makes the
   * participant forget that it has voted.
   */
  readonly votesEarly: () => boolean;
}

/** The rules of the correct participant. */
const participantRules: ParticipantRules = {
  mayAbortAlone: (phase) => phase === "init",
  logsVote: () => true,
  votesEarly: () => false,
};

/** Options of a participant: cooperative termination and timeouts. */
export interface ParticipantOptions {
  readonly coordinator: NodeId;
  /** Whether a participant in doubt also asks the other participants. */
  readonly cooperative?: boolean;
  /** Milliseconds to wait for the coordinator's request before aborting. */
  readonly waitMs?: number;
  /** Milliseconds between two questions while in doubt. */
  readonly doubtMs?: number;
  readonly rules?: Partial<ParticipantRules>;
}

type Io = IO<ParticipantSpec>;

const isDecision = (phase: Phase): phase is Decision => phase === "commit" || phase === "abort";

const log = ({ phase, participants }: ParticipantState, io: Io): void => io.disk.log.append({ phase, participants });

const conclude = (s: ParticipantState, io: Io, decision: Decision): void => {
  s.phase = decision;
  log(s, io);
  io.timers.wait.cancel();
  io.timers.doubt.cancel();
  io.up.decide(decision);
};

const abortAlone = (s: ParticipantState, io: Io): void => {
  io.up.gaveUp();
  conclude(s, io, "abort");
};

/** A participant in one transaction. */
const participation = ({
  coordinator,
  cooperative = false,
  waitMs = 300,
  doubtMs = 50,
  rules = {},
}: ParticipantOptions): Module<ParticipantSpec> => {
  const { mayAbortAlone, logsVote, votesEarly } = { ...participantRules, ...rules };

  const whomToAsk = (s: ParticipantState, io: Io): readonly NodeId[] =>
    cooperative ? [coordinator, ...s.participants.filter((node) => node !== io.self)] : [coordinator];

  const ask = (s: ParticipantState, io: Io): void => {
    const others = whomToAsk(s, io);
    const turn = s.questions % others.length;
    io.links.send(others[turn]!, { kind: "ask" });
    // Store which process to ask next, not the total number of questions. A participant may stay in doubt forever, but
    // the state space must stay finite.
    s.questions = turn + 1;
  };

  const promise = (s: ParticipantState, io: Io): void => {
    s.phase = "ready";
    if (logsVote()) log(s, io);
    const say = (): void => io.links.send(coordinator, { kind: "vote", vote: "yes" });
    if (votesEarly()) io.early(say);
    else say();
    io.timers.wait.cancel();
    io.timers.doubt.set(doubtMs);
  };

  const answerPrepare = (s: ParticipantState, io: Io): void => {
    if (s.phase === "init" && s.vote === "yes") return promise(s, io);
    if (s.phase === "init") conclude(s, io, "abort");
    if (s.phase !== "commit") io.links.send(coordinator, { kind: "vote", vote: s.phase === "ready" ? "yes" : "no" });
  };

  return {
    name: "two-phase commit participant",
    source: "Gray 1978, 5.8.3.3; van Steen and Tanenbaum, Distributed Systems, 8.5",
    disk: { log: "log" },
    init: () => ({ phase: "init", vote: null, asked: false, participants: [], questions: 0 }),
    start(s, io) {
      if (io.disk.log.end === io.disk.log.first) return;
      const { phase, participants } = io.disk.log.at(io.disk.log.end - 1);
      s.phase = phase;
      s.participants = participants;
      if (isDecision(phase)) return io.up.decide(phase);
      if (mayAbortAlone(phase, "recovery")) return abortAlone(s, io);
      io.up.inDoubt();
      io.timers.doubt.set(doubtMs);
    },
    upon: {
      request: {
        vote(s, io, vote) {
          // Decided before this process could vote: report the outcome again.
          if (isDecision(s.phase)) return io.up.decide(s.phase);
          if (s.phase === "ready") return;
          s.vote = vote;
          log(s, io);
          io.timers.wait.set(waitMs);
          if (s.asked) answerPrepare(s, io);
        },
      },
      links: {
        deliver(s, io, from, frame) {
          if (frame.kind === "prepare") {
            s.asked = true;
            s.participants = frame.participants;
            if (s.phase !== "init" || s.vote !== null) answerPrepare(s, io);
          } else if (frame.kind === "decide") {
            if (!isDecision(s.phase)) conclude(s, io, frame.decision);
            if (frame.decision === "commit" && from === coordinator)
              io.links.send(coordinator, { kind: "acknowledge" });
          } else if (frame.kind === "ask") {
            if (!isDecision(s.phase) && mayAbortAlone(s.phase, "question")) abortAlone(s, io);
            io.links.send(from, isDecision(s.phase) ? { kind: "decide", decision: s.phase } : { kind: "undecided" });
          } else if (frame.kind === "undecided" && s.phase === "ready") {
            if (s.questions % whomToAsk(s, io).length !== 0) ask(s, io);
            else io.note("in doubt, like every process that answers");
          }
        },
      },
      timer: {
        wait(s, io) {
          if (s.phase === "init" && mayAbortAlone("init", "timeout")) abortAlone(s, io);
        },
        doubt(s, io) {
          if (s.phase !== "ready") return;
          if (mayAbortAlone("ready", "timeout")) return abortAlone(s, io);
          if (s.questions === 0) io.up.inDoubt();
          ask(s, io);
          io.timers.doubt.set(doubtMs);
        },
      },
    },
  };
};

/**
 * A participant of two-phase commit. Its yes vote is durable before any other process learns of it. From then on it is
 * in doubt until it learns the outcome: it asks the coordinator, and with `cooperative` also the other participants in
 * turn. A participant that has decided reports the outcome. One that hasn't voted aborts, so the answer is abort. One
 * that is in doubt can't help, and the next one is asked. If all participants are in doubt and the coordinator is down,
 * they wait: the protocol blocks.
 *
 * Transactions are independent, and are restored from the log after a crash.
 *
 * Source: Gray 1978, 5.8.3.3; van Steen and Tanenbaum, Distributed Systems, 4th ed., 8.5 (cooperative termination).
 */
export const twoPhaseParticipant = (options: ParticipantOptions): Bound<TransactionParticipant> =>
  byKey(stack(participation(options), { links: network() }));
