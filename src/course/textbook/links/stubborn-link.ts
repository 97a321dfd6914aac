import type { Links, Module, NodeId } from "../../../model/index.ts";

/** Timing options of a stubborn link. */
export interface StubbornLinkOptions {
  /** Milliseconds between retransmissions of all messages ever sent. */
  readonly retransmitMs?: number;
  /** Injects a known bug. */
  readonly bug?: "retransmits-last-only" | undefined;
}

/**
 * Stubborn point-to-point links: retransmit forever. Over fair-loss links, a message sent to a correct process is
 * delivered infinitely often (SL1). State and traffic grow without bound, so this abstraction is for reasoning. Use the
 * acknowledged link in practice.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 2.1, "Retransmit Forever".
 */
export const stubbornLink = <M>({
  retransmitMs = 50,
  bug,
}: StubbornLinkOptions = {}): Module<{
  provides: Links<M>;
  uses: { fairLoss: Links<M> };
  state: { sent: { to: NodeId; message: M }[] };
  timers: { retransmit: [] };
}> => ({
  name: "stubborn link",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 2.1",
  init: () => ({ sent: [] }),
  upon: {
    request: {
      send(s, io, to, message) {
        if (s.sent.length === 0) io.timers.retransmit.set(retransmitMs);
        s.sent.push({ to, message });
        io.fairLoss.send(to, message);
      },
    },
    fairLoss: {
      deliver(_s, io, from, message) {
        io.up.deliver(from, message);
      },
    },
    timer: {
      retransmit(s, io) {
        const due = bug === "retransmits-last-only" ? s.sent.slice(-1) : s.sent;
        for (const { to, message } of due) io.fairLoss.send(to, message);
        io.timers.retransmit.set(retransmitMs);
      },
    },
  },
});
