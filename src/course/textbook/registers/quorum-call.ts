import {
  anything,
  fieldsOf,
  type Links,
  type Module,
  type NodeId,
  type Port,
  wholeNumber,
} from "../../../model/index.ts";
import type { Broadcast } from "../broadcast/broadcast.ts";
import type { Quorums } from "./quorums.ts";

/** Identifies a call by the incarnation of its caller and a sequence number. */
export interface CallId {
  readonly incarnation: number;
  readonly number: number;
}

/** A question sent to all processes. */
export interface Asked<Question> {
  readonly call: CallId;
  readonly question: Question;
}

/** An answer sent back to the caller. */
export interface Answered<Answer> {
  readonly call: CallId;
  readonly answer: Answer;
}

/**
 * Asks all processes and waits for a quorum. `gathered` is indicated once per call, with one answer from each process
 * of a quorum. `asked` may be indicated repeatedly for the same call, and must be answered each time. A process's new
 * call cancels its previous one.
 */
export interface QuorumCall<Question, Answer> extends Port {
  readonly requests: {
    /** Sends a new question to all processes, including this one. */
    readonly ask: (question: Question) => void;
    /** The answer to an `asked` question. Repeated answers of one process count once. */
    readonly answer: (caller: NodeId, call: CallId, answer: Answer) => void;
  };
  readonly indications: {
    /** A question from `caller` (possibly this process). Answer it with the same `call`. */
    readonly asked: (caller: NodeId, call: CallId, question: Question) => void;
    /** The answers of a quorum to the latest question. Their order has no meaning. */
    readonly gathered: (answers: readonly Answer[]) => void;
  };
}

/** Options of a quorum call. */
export interface QuorumCallOptions {
  /** Whether the answers of these members suffice. */
  readonly isQuorum: Quorums["isRead"];
  /**
   * Milliseconds after which an unanswered question is sent again, for fair-loss links and processes that recover. Omit
   * it if links are perfect and no process recovers.
   */
  readonly repeatMs?: number | undefined;
}

// Byzantine registers use these calls too, so validate the envelope of each message. The registers check the questions
// and answers themselves.
const isCallId = fieldsOf<CallId>({ incarnation: wholeNumber, number: wholeNumber });
const isAsked = fieldsOf<Asked<unknown>>({ call: isCallId, question: anything });
const isAnswered = fieldsOf<Answered<unknown>>({ call: isCallId, answer: anything });

interface Open<Question, Answer> {
  readonly asked: Asked<Question>;
  readonly answers: Map<NodeId, Answer>;
}

/**
 * The common step of all quorum algorithms: "trigger ⟨beb, Broadcast⟩ … upon #(answers) > N/2". Answers are counted per
 * process, not per message, so links may deliver duplicates. A call interrupted by a crash has no effect on its caller:
 * the incarnation number identifies late answers.
 *
 * Source: Attiya, Bar-Noy, Dolev 1995, "communicate"; Cachin, Guerraoui, Rodrigues 2011, algorithms 4.2 and 4.6–4.11.
 */
export const quorumCall = <Question, Answer>({
  isQuorum,
  repeatMs,
}: QuorumCallOptions): Module<{
  provides: QuorumCall<Question, Answer>;
  uses: { broadcast: Broadcast<Asked<Question>>; links: Links<Answered<Answer>> };
  state: { calls: number; open: Open<Question, Answer> | null };
  timers: { repeat: [] };
}> => ({
  name: "quorum call",
  source: "Attiya, Bar-Noy, Dolev 1995",
  init: () => ({ calls: 0, open: null }),
  upon: {
    request: {
      ask(s, io, question) {
        const asked = { call: { incarnation: io.incarnation, number: ++s.calls }, question };
        s.open = { asked, answers: new Map() };
        io.broadcast.broadcast(asked);
        if (repeatMs !== undefined) io.timers.repeat.set(repeatMs);
      },
      answer(_s, io, caller, call, answer) {
        io.links.send(caller, { call, answer });
      },
    },
    broadcast: {
      deliver(_s, io, caller, m) {
        if (isAsked(m)) io.up.asked(caller, m.call, m.question);
      },
    },
    links: {
      deliver(s, io, from, m) {
        if (!io.nodes.includes(from) || !isAnswered(m)) return;
        const { call, answer } = m;
        const { open } = s;
        if (open === null || call.number !== open.asked.call.number || call.incarnation !== io.incarnation) return;
        open.answers.set(from, answer);
        if (!isQuorum([...open.answers.keys()], io.nodes)) return;
        s.open = null;
        io.timers.repeat.cancel();
        io.up.gathered([...open.answers.values()]);
      },
    },
    timer: {
      repeat(s, io) {
        if (s.open === null) return;
        io.broadcast.broadcast(s.open.asked);
        io.timers.repeat.set(repeatMs!);
      },
    },
  },
});
