import type { ClockKind, Links, Module, NodeId, Port, Site } from "../../../../model/index.ts";

/** Links that timestamp every event of a process: local events, sends and receipts. */
export interface StampedLinks<M, Stamp> extends Port {
  readonly requests: {
    /** A local event, which involves no message. */
    readonly local: (label: string) => void;
    /** Sending is an event too. Its stamp travels with the message. */
    readonly send: (to: NodeId, message: M) => void;
  };
  readonly indications: {
    /** The stamp of a requested local event. */
    readonly local: (label: string, stamp: Stamp) => void;
    /** The stamp of a sent message. */
    readonly sent: (to: NodeId, message: M, stamp: Stamp) => void;
    /** `sentAt` is the stamp of the send event. */
    readonly deliver: (from: NodeId, message: M, stamp: Stamp, sentAt: Stamp) => void;
  };
}

/** A message with the clock data that it carries. */
export interface Carried<M, Stamp> {
  readonly message: M;
  readonly stamp: Stamp;
}

/** What a clock may request from its process. */
export interface ClockHost {
  readonly self: NodeId;
  /** A reading of one of the process's clocks, in milliseconds. */
  clock(which: ClockKind): number;
}

/** A logical clock: functions over plain data. Stamps are immutable; `s` is the clock's own state. */
export interface EventClock<S extends object, Stamp> {
  readonly name: string;
  readonly source: string;
  /** The clock's state before any event. */
  init(site: Site): S;
  /** The stamp of the next local event or send. */
  tick(s: S, host: ClockHost): Stamp;
  /** The stamp of receiving a message that carried `theirs`. */
  receive(s: S, theirs: Stamp, from: NodeId, host: ClockHost): Stamp;
  /** The part of a stamp that travels with the message. Default: all of it. */
  carried?(stamp: Stamp, self: NodeId): Stamp;
}

/** Adds a logical clock to links. */
export const stampedLinks = <M, S extends object, Stamp>(
  clock: EventClock<S, Stamp>,
): Module<{
  provides: StampedLinks<M, Stamp>;
  uses: { links: Links<Carried<M, Stamp>> };
  state: S;
}> => ({
  name: clock.name,
  source: clock.source,
  init: (site) => clock.init(site),
  upon: {
    request: {
      local(s, io, label) {
        io.up.local(label, clock.tick(s, io));
      },
      send(s, io, to, message) {
        const stamp = clock.tick(s, io);
        io.up.sent(to, message, stamp);
        io.links.send(to, { message, stamp: clock.carried?.(stamp, io.self) ?? stamp });
      },
    },
    links: {
      deliver(s, io, from, { message, stamp }) {
        io.up.deliver(from, message, clock.receive(s, stamp, from, io), stamp);
      },
    },
  },
});
