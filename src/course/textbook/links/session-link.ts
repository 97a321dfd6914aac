import type { IO, Links, Module, NodeId, Sessions } from "../../../model/index.ts";
import { perNode } from "../../../model/index.ts";

/** Messages between the two ends of a session. `life` is the sender's incarnation. */
export type SessionFrame<M> = { readonly session: number; readonly life: number } & (
  | { readonly kind: "open" }
  | { readonly kind: "accept" }
  | { readonly kind: "data"; readonly sequence: number; readonly message: M }
  | { readonly kind: "acknowledge"; readonly next: number }
  | { readonly kind: "end" }
);

interface Session<M> {
  number: number;
  isOpen: boolean;
  /** The incarnation of the other end when the session was opened. */
  life: number;
  /** Sequence number of the first unacknowledged message. */
  first: number;
  unacknowledged: M[];
  /** Sequence number of the first message sent since the last tick: its acknowledgement may still be in transit. */
  recent: number;
  /** Sequence number of the next message to deliver. */
  next: number;
  /** Messages that arrived early. */
  early: { readonly sequence: number; readonly message: M }[];
  /** Number of consecutive retransmissions without an acknowledgement. */
  attempts: number;
}

type SessionSpec<M> = {
  provides: Sessions<M>;
  uses: { fairLoss: Links<SessionFrame<M>> };
  state: { readonly sessions: Session<M>[] };
  timers: { tick: [peer: NodeId] };
};

/** Timing options of sessions. */
export interface SessionLinkOptions {
  /** Milliseconds between retransmissions, and between keep-alives. */
  readonly resendMs?: number;
  /** Number of unanswered transmissions that ends the session. */
  readonly attemptsMax?: number;
}

const renew = <M>(session: Session<M>, number: number): void => {
  session.number = number;
  session.isOpen = false;
  session.first = 0;
  session.unacknowledged = [];
  session.recent = 0;
  session.next = 0;
  session.early = [];
  session.attempts = 0;
};

/** The process with the lower id dials. If both dialled, simultaneous opens would need a tie-break. */
const dials = (self: NodeId, peer: NodeId): boolean => self < peer;

/**
 * Maximum number of sessions that a process can dial in one incarnation. Beyond that, its session numbers would overlap
 * with those of its next incarnation.
 */
const sessionsPerLife = 1_000_000;

/**
 * Session numbers keep growing across crashes. If they started again, the other end would reject each reused number as
 * that of an old session.
 */
const firstSession = (incarnation: number): number => incarnation * sessionsPerLife + 1;

const open = <M>(io: IO<SessionSpec<M>>, peer: NodeId, session: Session<M>, life: number): void => {
  session.isOpen = true;
  session.life = life;
  io.up.opened(peer, session.number);
};

/** Ends the session at this end. The dialler continues with the next number and never reuses this one. */
const end = <M>(io: IO<SessionSpec<M>>, peer: NodeId, session: Session<M>): void => {
  const { number, isOpen } = session;
  renew(session, dials(io.self, peer) ? number + 1 : number);
  if (isOpen) io.up.ended(peer, number);
};

/** Maximum number of early messages to buffer. Later ones are retransmitted. */
const windowMax = 64;

/** Retransmits messages that have been unacknowledged for a full tick, up to the receiver's window. */
const resend = <M>(io: IO<SessionSpec<M>>, peer: NodeId, session: Session<M>): void => {
  const { number, first, unacknowledged, recent } = session;
  const end = Math.min(recent, first + windowMax);
  for (let sequence = first; sequence < end; sequence++) {
    const message = unacknowledged[sequence - first]!;
    io.fairLoss.send(peer, { kind: "data", session: number, life: io.incarnation, sequence, message });
  }
  session.recent = first + unacknowledged.length;
};

/** Delivers the next message in order, and the buffered ones that follow it. */
const take = <M>(io: IO<SessionSpec<M>>, from: NodeId, session: Session<M>, sequence: number, message: M): void => {
  if (sequence !== session.next) {
    const isWanted = sequence > session.next && sequence < session.next + windowMax;
    if (isWanted && !session.early.some((one) => one.sequence === sequence)) session.early.push({ sequence, message });
    return;
  }
  session.next++;
  io.up.deliver(from, message);
  for (;;) {
    const at = session.early.findIndex((one) => one.sequence === session.next);
    if (at < 0) return;
    session.next++;
    io.up.deliver(from, session.early.splice(at, 1)[0]!.message);
  }
};

/**
 * Session links: the guarantees of TCP. Within a session, messages arrive in order and without gaps. If the other end
 * doesn't answer for long, the session ends, both ends are notified, and a new session starts. It is unknown whether
 * the last messages of the old session arrived, so a user that ignores the notification loses messages silently.
 *
 * Session numbers only grow, even if the dialler crashes, so that delayed frames of an old session are rejected. Frames
 * carry the sender's incarnation, and a session ends with either incarnation. A process that was dialled and recovers
 * has lost the session numbers, and may accept delayed frames of an old session again. So if processes recover, the
 * layer above must tolerate duplicates.
 *
 * Source: RFC 9293 for the guarantees, not for the mechanism.
 */
export const sessionLink = <M>({
  resendMs = 50,
  attemptsMax = 4,
}: SessionLinkOptions = {}): Module<SessionSpec<M>> => ({
  name: "session link",
  source: "RFC 9293",
  init: ({ nodes }) => ({
    sessions: perNode(nodes, () => ({
      number: 0,
      isOpen: false,
      life: 0,
      first: 0,
      unacknowledged: [],
      recent: 0,
      next: 0,
      early: [],
      attempts: 0,
    })),
  }),
  start(s, io) {
    for (const peer of io.nodes) {
      if (!dials(io.self, peer)) continue;
      const first = firstSession(io.incarnation);
      renew(s.sessions[peer]!, first);
      io.fairLoss.send(peer, { kind: "open", session: first, life: io.incarnation });
      io.timers.tick.set(resendMs, peer);
    }
  },
  upon: {
    request: {
      send(s, io, to, message) {
        const session = s.sessions[to]!;
        if (!session.isOpen) return io.note("no open session with", to);
        session.unacknowledged.push(message);
        const sequence = session.first + session.unacknowledged.length - 1;
        io.fairLoss.send(to, { kind: "data", session: session.number, life: io.incarnation, sequence, message });
      },
    },
    fairLoss: {
      deliver(s, io, from, frame) {
        const session = s.sessions[from]!;
        const life = io.incarnation;
        if (frame.kind === "open" && frame.session > session.number) {
          end(io, from, session);
          renew(session, frame.session);
          open(io, from, session, frame.life);
          io.timers.tick.set(resendMs, from);
        }
        // The other end crashed and recovered, so its state of this session is lost.
        if (frame.session === session.number && session.isOpen && frame.life !== session.life) {
          io.fairLoss.send(from, { kind: "end", session: frame.session, life });
          return end(io, from, session);
        }
        const isThis = frame.session === session.number;
        // The first frame of either kind confirms the session to the dialler.
        const isAnswer = frame.kind === "accept" || frame.kind === "data";
        if (isThis && isAnswer && !session.isOpen && dials(io.self, from)) open(io, from, session, frame.life);
        if (frame.kind === "end") {
          if (isThis) end(io, from, session);
          return;
        }
        if (!isThis || !session.isOpen) return io.fairLoss.send(from, { kind: "end", session: frame.session, life });
        if (frame.kind === "open") io.fairLoss.send(from, { kind: "accept", session: frame.session, life });
        else if (frame.kind === "data") {
          take(io, from, session, frame.sequence, frame.message);
          io.fairLoss.send(from, { kind: "acknowledge", session: frame.session, life, next: session.next });
        } else if (frame.kind === "acknowledge" && frame.next > session.first) {
          session.unacknowledged = session.unacknowledged.slice(frame.next - session.first);
          session.first = frame.next;
          session.attempts = 0;
        }
      },
    },
    timer: {
      tick(s, io, peer) {
        const session = s.sessions[peer]!;
        if (session.unacknowledged.length > 0 && ++session.attempts > attemptsMax) {
          io.fairLoss.send(peer, { kind: "end", session: session.number, life: io.incarnation });
          end(io, peer, session);
        }
        resend(io, peer, session);
        if (dials(io.self, peer))
          io.fairLoss.send(peer, { kind: "open", session: session.number, life: io.incarnation });
        if (dials(io.self, peer) || session.isOpen) io.timers.tick.set(resendMs, peer);
      },
    },
  },
});
