import type { Links, Log, Module, NodeId } from "../../../model/index.ts";

/** A message whose identity is unique across incarnations of its sender. */
export interface Identified<M> {
  readonly incarnation: number;
  readonly sequence: number;
  readonly message: M;
}

/** A message in the receiver's log. */
interface Logged<M> extends Identified<M> {
  readonly from: NodeId;
}

/** Write options of a logged link. */
export interface LoggedLinkOptions {
  /**
   * Milliseconds between delivering a message and logging it; 0 logs first. Any other value is wrong, but tempting
   * because it saves a sync: after a crash in between, the process has forgotten a message that its user acted on.
   */
  readonly writeBehindMs?: number;
  /** Injects a known bug. */
  readonly bug?: "numbers-without-incarnation" | undefined;
}

const identityOf = <M>({ from, incarnation, sequence }: Logged<M>): string => `${from}/${incarnation}/${sequence}`;

/**
 * Logged perfect links: a message is delivered by logging it. After a recovery, the whole log is delivered again in
 * order, because the user's memory is lost too. So the deliveries of each incarnation start with those of the previous
 * ones (LOG1), and no message is delivered twice within one incarnation (LPL2).
 *
 * Messages carry the incarnation of their sender. With plain numbers a recovered sender would restart at 0, and its
 * peers would discard its new messages as duplicates.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 2.3, "Log Delivered". The book indicates the logged set as a
 * whole; here each message that is new in it is an indication.
 */
export const loggedLink = <M>({
  writeBehindMs = 0,
  bug,
}: LoggedLinkOptions = {}): Module<{
  provides: Links<M>;
  uses: { stubborn: Links<Identified<M>> };
  state: { sent: number; delivered: Set<string>; unlogged: Logged<M>[] };
  disk: { delivered: Log<Logged<M>> };
  timers: { writeBehind: [] };
}> => ({
  name: "logged perfect link",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 2.3",
  disk: { delivered: "log" },
  init: () => ({ sent: 0, delivered: new Set(), unlogged: [] }),
  start(s, io) {
    const log = io.disk.delivered;
    for (let at = log.first; at < log.end; at++) {
      const logged = log.at(at);
      s.delivered.add(identityOf(logged));
      io.up.deliver(logged.from, logged.message);
    }
  },
  upon: {
    request: {
      send(s, io, to, message) {
        const incarnation = bug === "numbers-without-incarnation" ? 0 : io.incarnation;
        io.stubborn.send(to, { incarnation, sequence: s.sent++, message });
      },
    },
    stubborn: {
      deliver(s, io, from, { incarnation, sequence, message }) {
        const logged = { from, incarnation, sequence, message };
        if (s.delivered.has(identityOf(logged))) return;
        s.delivered.add(identityOf(logged));
        if (writeBehindMs === 0) io.disk.delivered.append(logged);
        else {
          s.unlogged.push(logged);
          io.timers.writeBehind.set(writeBehindMs);
        }
        io.up.deliver(from, message);
      },
    },
    timer: {
      writeBehind(s, io) {
        for (const logged of s.unlogged.splice(0)) io.disk.delivered.append(logged);
      },
    },
  },
});
