import type { Links, Module, NodeId, Nothing, Port } from "../../../../model/index.ts";

/** The holder's interface of a lease: from `acquired` to `expired` no other process holds it. */
export interface Lease extends Port {
  readonly requests: {
    /** Requests the lease from the granter, once. */
    readonly acquire: () => void;
  };
  readonly indications: {
    /** This process now holds the lease exclusively. */
    readonly acquired: () => void;
    /** Another process may hold the lease from now on, so this one must stop its protected work. */
    readonly expired: () => void;
    /** Another process holds the lease. */
    readonly refused: () => void;
  };
}

/** Identifies a request for a lease: the incarnation of the holder, and a number within it. */
export interface LeaseQuestion {
  readonly incarnation: number;
  readonly number: number;
}

/**
 * `term` is the duration of the lease in milliseconds, or the time of day at which it ends, depending on the clock
 * option.
 */
export type LeaseMessage =
  | { readonly kind: "ask"; readonly question: LeaseQuestion }
  | { readonly kind: "grant"; readonly question: LeaseQuestion; readonly term: number }
  | { readonly kind: "refuse"; readonly question: LeaseQuestion };

/** The rules of leases. Each can be broken separately. */
export interface LeaseRules {
  /**
   * Whether a restarted granter first waits for a full lease term. It has forgotten the last holder, and could
   * otherwise grant a lease that is still held.
   */
  readonly waitsOut: (incarnation: number) => boolean;
  /**
   * Whether an answer belongs to the latest request. A holder counts the term from the moment of its request. If it
   * accepted a late answer to an earlier request, it would start counting too late and outlast the granter.
   */
  readonly isAnswer: (answered: LeaseQuestion, latest: LeaseQuestion) => boolean;
}

/** The rules of the paper. */
const leaseRules: LeaseRules = {
  waitsOut: (incarnation) => incarnation > 0,
  isAnswer: (answered, latest) => answered.incarnation === latest.incarnation && answered.number === latest.number,
};

/** The granter, the term, and the clock that both sides use. */
export interface LeaseOptions {
  readonly granter: NodeId;
  readonly leaseMs: number;
  /**
   * `durations`: each side counts on its own monotonic clock. `time of day`: both sides compare with their wall clocks.
   */
  readonly clock: "durations" | "time of day";
  readonly rules?: Partial<LeaseRules>;
}

/**
 * Grants a lease to one process at a time. It stores nothing on disk: after a restart it waits until every earlier
 * lease has expired.
 *
 * Source: Gray and Cheriton 1989, Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency.
 */
export const leaseGranter = ({
  leaseMs,
  clock,
  rules = {},
}: LeaseOptions): Module<{
  provides: Nothing;
  uses: { links: Links<LeaseMessage> };
  state: { expiry: number | null };
}> => {
  const kind = clock === "durations" ? "monotonic" : "wall";
  const { waitsOut } = { ...leaseRules, ...rules };
  return {
    name: "granter of a lease",
    source: "Gray and Cheriton 1989",
    init: () => ({ expiry: null }),
    start(s, io) {
      if (waitsOut(io.incarnation)) s.expiry = io.clock(kind) + leaseMs;
    },
    upon: {
      request: {},
      links: {
        deliver(s, io, from, message) {
          if (message.kind !== "ask") return io.note("not for the granter");
          const now = io.clock(kind);
          const { question } = message;
          if (s.expiry !== null && now < s.expiry) return io.links.send(from, { kind: "refuse", question });
          s.expiry = now + leaseMs;
          io.links.send(from, { kind: "grant", question, term: clock === "durations" ? leaseMs : s.expiry });
        },
      },
    },
  };
};

/**
 * Holds a lease. With durations, the holder counts from the moment of its request, which is before the granter starts
 * to count. So the holder stops first, however long the message took. With the time of day, both stop at the same
 * reading of two different clocks.
 *
 * Source: Gray and Cheriton 1989, Leases.
 */
export const leaseHolder = ({
  granter,
  clock,
  rules = {},
}: LeaseOptions): Module<{
  provides: Lease;
  uses: { links: Links<LeaseMessage> };
  state: { questions: number; asked: { readonly question: LeaseQuestion; readonly at: number } | null };
  timers: { expiry: [] };
}> => {
  const { isAnswer } = { ...leaseRules, ...rules };
  return {
    name: "holder of a lease",
    source: "Gray and Cheriton 1989",
    init: () => ({ questions: 0, asked: null }),
    upon: {
      request: {
        acquire(s, io) {
          const question = { incarnation: io.incarnation, number: ++s.questions };
          s.asked = { question, at: io.clock("monotonic") };
          io.links.send(granter, { kind: "ask", question });
        },
      },
      links: {
        deliver(s, io, _from, message) {
          const { asked } = s;
          if (message.kind === "ask") return io.note("not for a holder");
          if (asked === null || !isAnswer(message.question, asked.question))
            return io.note("answers no pending request");
          s.asked = null;
          if (message.kind === "refuse") return io.up.refused();
          const leftMs =
            clock === "durations" ? asked.at + message.term - io.clock("monotonic") : message.term - io.clock("wall");
          if (leftMs <= 0) return io.up.refused();
          io.up.acquired();
          io.timers.expiry.set(leftMs);
        },
      },
      timer: {
        expiry(_s, io) {
          io.up.expired();
        },
      },
    },
  };
};
