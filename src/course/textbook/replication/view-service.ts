import type { Channel, Module, NodeId, Port } from "../../../model/index.ts";
import type { Route } from "./list-client.ts";

/** The roles of the servers. Servers without a role are idle. */
export interface View {
  readonly number: number;
  readonly primary: NodeId;
  readonly backup: NodeId | null;
}

/** A server's heartbeat, with the latest view whose state transfer it has completed. */
export interface Ping {
  readonly kind: "ping";
  readonly acknowledged: number;
}

/** What a view service reports. */
export interface Views extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /** A new view begins. */
    readonly view: (view: View) => void;
    /** The backup of this view has the state, so it can take over. */
    readonly acknowledged: (number: number) => void;
  };
}

/** Options of primary-backup replication. */
export interface PrimaryBackupOptions {
  readonly viewService: NodeId;
  /** Its primary and its backup start with the empty list. */
  readonly firstView: View;
  /** Milliseconds between two pings of a server. */
  readonly pingMs: number;
  /** A known bug to inject. */
  readonly bug?:
    | "primary-reads-locally"
    | "replies-before-backup"
    | "backup-ignores-view"
    | "backup-promotes-itself"
    | "promotes-uninitialized-backup"
    | undefined;
}

/** A server counts as dead if it misses this many pings in a row. */
export const deadPings = 3;

/** Clients send everything to the primary. */
export const routeOfView = ({ number, primary }: View): Route => ({ number, updates: primary, reads: [primary] });

/**
 * The view service decides which server is primary. It may mistake a slow server for a dead one. That is safe, because
 * the next primary is always the backup, and the old primary cannot answer a client without that backup.
 *
 * Source: Michael, Woos, Anderson, Ernst, Tatlock 2019 (DSLabs), lab 2.
 */
export const viewService = ({
  firstView,
  pingMs,
  bug,
}: PrimaryBackupOptions): Module<{
  provides: Views;
  uses: { servers: Channel<View, Ping>; clients: Channel<Route, "route?"> };
  state: { view: View; acknowledged: boolean; alive: NodeId[] };
  timers: { check: [] };
}> => ({
  name: "view service",
  source: "DSLabs, lab 2",
  marks: ["promotes the backup", "replaces the backup"],
  init: () => ({ view: firstView, acknowledged: true, alive: [] }),
  start: (_s, io) => io.timers.check.set(deadPings * pingMs),
  upon: {
    request: {},
    servers: {
      deliver(s, io, server, { acknowledged }) {
        if (!s.alive.includes(server)) s.alive.push(server);
        if (server === s.view.primary && acknowledged === s.view.number && !s.acknowledged) {
          s.acknowledged = true;
          io.up.acknowledged(acknowledged);
        }
        io.servers.send(server, s.view);
      },
    },
    clients: { deliver: (s, io, client) => io.clients.send(client, routeOfView(s.view)) },
    timer: {
      check(s, io) {
        io.timers.check.set(deadPings * pingMs);
        const alive = s.alive.splice(0);
        const { number, primary, backup } = s.view;
        const idle = alive.find((server) => server !== primary && server !== backup) ?? null;
        const isBackupAlive = backup !== null && alive.includes(backup);
        if (alive.includes(primary)) {
          if (isBackupAlive || idle === backup) return;
          io.mark("replaces the backup");
          s.view = { number: number + 1, primary, backup: idle };
        } else {
          const hasState = s.acknowledged || bug === "promotes-uninitialized-backup";
          if (!(isBackupAlive && hasState)) return io.note("no live server is known to have the state");
          io.mark("promotes the backup");
          s.view = { number: number + 1, primary: backup, backup: idle };
        }
        s.acknowledged = false;
        io.up.view(s.view);
      },
    },
  },
});
