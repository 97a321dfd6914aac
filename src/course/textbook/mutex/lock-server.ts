import type { Channel, Module, NodeId, Port } from "../../../model/index.ts";

/** From a client to the lock server. */
export type LockRequest = { readonly kind: "acquire" } | { readonly kind: "release"; readonly token: number };

/** From the lock server to a client. */
export interface LockGrant {
  readonly kind: "grant";
  readonly token: number;
}

interface LockGrants extends Port {
  readonly requests: Record<never, never>;
  readonly indications: { readonly granted: (token: number) => void };
}

/** The rule that a known bug changes. */
export interface LockServerRules {
  /** Tokens keep growing across restarts of the lock server. */
  readonly tokenAfterRestart: (stored: number) => number;
}

const lockServerRules: LockServerRules = { tokenAfterRestart: (stored) => stored };

/**
 * A central lock that expires, so a crashed holder cannot block it. The holder may only be slow, and then two clients
 * believe that they hold the lock. Each grant has a higher fencing token, by which the storage tells them apart.
 *
 * Source: Gray and Cheriton 1989, Leases; Burrows 2006, The Chubby Lock Service (sequencers).
 */
export const lockServer = (
  leaseMs: number,
  rules: Partial<LockServerRules>,
): Module<{
  provides: LockGrants;
  uses: { clients: Channel<LockGrant, LockRequest> };
  state: { token: number; isHeld: boolean; queue: NodeId[] };
  disk: { token: number };
  timers: { lease: [] };
}> => {
  const { tokenAfterRestart } = { ...lockServerRules, ...rules };
  return {
    name: "lock server",
    source: "Gray and Cheriton 1989; Burrows 2006",
    disk: { token: 0 },
    init: () => ({ token: 0, isHeld: false, queue: [] }),
    start(s, io) {
      s.token = tokenAfterRestart(io.disk.token.value);
    },
    upon: {
      request: {},
      clients: {
        deliver(s, io, from, message) {
          if (message.kind === "acquire") {
            if (!s.queue.includes(from)) s.queue.push(from);
          } else if (message.token === s.token) {
            s.isHeld = false;
            io.timers.lease.cancel();
          }
        },
      },
      timer: {
        lease(s) {
          s.isHeld = false;
        },
      },
    },
    whenever(s, io) {
      if (s.isHeld || s.queue.length === 0) return;
      s.isHeld = true;
      io.disk.token.set(++s.token);
      io.up.granted(s.token);
      io.clients.send(s.queue.shift()!, { kind: "grant", token: s.token });
      io.timers.lease.set(leaseMs);
    },
  };
};
