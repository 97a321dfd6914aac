import {
  type Bound,
  type Channel,
  channel,
  type IO,
  type Links,
  type Module,
  type NodeId,
  network,
  type Port,
  stack,
} from "../../../model/index.ts";
import { listClient, type Route } from "./list-client.ts";
import {
  isSameRequest,
  type ListReply,
  type ListRequest,
  type ListUpdate,
  type ReplicatedList,
  replyTo,
} from "./replicated-list.ts";
import {
  deadPings,
  type Ping,
  type PrimaryBackupOptions,
  routeOfView,
  type View,
  type Views,
  viewService,
} from "./view-service.ts";

/** What a server reports about its work. */
export interface PrimaryOrBackup extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /** As backup, it has applied an update. */
    readonly copied: (item: string, view: number) => void;
    /** As primary, it acknowledges an update. */
    readonly served: (item: string, view: number) => void;
  };
}

type Message =
  | { readonly kind: "state"; readonly view: View; readonly history: readonly ListUpdate[] }
  | { readonly kind: "installed"; readonly view: number }
  | { readonly kind: "forward" | "confirm"; readonly view: number; readonly request: ListRequest };

interface State {
  view: View;
  history: readonly ListUpdate[];
  /** The latest view whose state transfer this server has completed, as sender or receiver. */
  transferred: number;
  /**
   * Holds at most one request of each client. Only the first request in the queue is forwarded, so the backup applies
   * requests in the same order as the primary.
   */
  queue: ListRequest[];
  unansweredPings: number;
}

interface ServerSpec {
  provides: PrimaryOrBackup;
  uses: { clients: Channel<ListReply, ListRequest>; views: Channel<Ping, View>; peers: Links<Message> };
  state: State;
  timers: { ping: [] };
}

type Io = IO<ServerSpec>;

const apply = (s: State, request: ListRequest): void => {
  if (request.kind === "append" && !s.history.some((known) => isSameRequest(known, request)))
    s.history = [...s.history, request];
};

const serve = (s: State, io: Io, request: ListRequest): void => {
  apply(s, request);
  if (request.kind === "append") io.up.served(request.item, s.view.number);
  io.clients.send(request.clientId, replyTo(request, s.history));
};

/** The primary's next step. It is repeated until the backup answers. */
const proceed = (s: State, io: Io): void => {
  const { number, primary, backup } = s.view;
  if (primary !== io.self) s.queue = [];
  else if (backup === null) for (const request of s.queue.splice(0)) serve(s, io, request);
  else if (s.transferred < number) io.peers.send(backup, { kind: "state", view: s.view, history: s.history });
  else if (s.queue.length > 0) io.peers.send(backup, { kind: "forward", view: number, request: s.queue[0]! });
};

const adopt = (s: State, io: Io, view: View): void => {
  if (view.number <= s.view.number) return;
  s.view = view;
  proceed(s, io);
};

const install = (s: State, io: Io, { view, history }: Extract<Message, { kind: "state" }>): void => {
  adopt(s, io, view);
  if (view.number < s.view.number) return;
  // A duplicate of the state transfer must not undo the updates that were forwarded after the first copy.
  if (s.transferred < view.number) s.history = history;
  s.transferred = view.number;
  io.peers.send(view.primary, { kind: "installed", view: view.number });
};

const takeOverIfCutOff = (s: State, self: NodeId): void => {
  if (s.view.backup === self && s.unansweredPings >= deadPings) s.view = { ...s.view, primary: self, backup: null };
};

const server = ({ viewService: service, firstView, pingMs, bug }: PrimaryBackupOptions): Module<ServerSpec> => ({
  name: "primary-backup server",
  source: "Alsberg, Day 1976; DSLabs, lab 2",
  init: () => ({ view: firstView, history: [], transferred: firstView.number, queue: [], unansweredPings: 0 }),
  start: (_s, io) => io.timers.ping.set(pingMs),
  upon: {
    request: {},
    clients: {
      deliver(s, io, clientId, request) {
        if (s.view.primary !== io.self) return io.note("not the primary");
        if (s.queue.some((queued) => queued.clientId === clientId)) return;
        // Reads go through the backup too: only its confirmation shows that this server is still the primary.
        const needsBackup = bug === "primary-reads-locally" ? request.kind === "append" : true;
        if (!needsBackup) return serve(s, io, request);
        if (bug === "replies-before-backup") serve(s, io, request);
        s.queue.push(request);
        if (s.queue.length === 1) proceed(s, io);
      },
    },
    peers: {
      deliver(s, io, from, m) {
        if (m.kind === "state") return install(s, io, m);
        if (m.kind === "forward") {
          const isFromPrimary = m.view === s.view.number || bug === "backup-ignores-view";
          if (!isFromPrimary) return io.note("refuses the primary of an old view");
          apply(s, m.request);
          if (m.request.kind === "append") io.up.copied(m.request.item, m.view);
          return io.peers.send(from, { ...m, kind: "confirm" });
        }
        if (m.view !== s.view.number) return;
        if (m.kind === "installed") s.transferred = m.view;
        else if (s.queue.length > 0 && isSameRequest(s.queue[0]!, m.request)) serve(s, io, s.queue.shift()!);
        else return;
        proceed(s, io);
      },
    },
    views: {
      deliver(s, io, _service, view) {
        s.unansweredPings = 0;
        adopt(s, io, view);
      },
    },
    timer: {
      ping(s, io) {
        if (bug === "backup-promotes-itself") takeOverIfCutOff(s, io.self);
        s.unansweredPings = Math.min(s.unansweredPings + 1, deadPings);
        io.views.send(service, { kind: "ping", acknowledged: s.transferred });
        io.timers.ping.set(pingMs);
        proceed(s, io);
      },
    },
  },
});

/**
 * Primary-backup replication, as a stack for each role. The primary answers a request once the backup has applied it. A
 * view service assigns the roles, and a new backup first receives the primary's state.
 *
 * Source: Alsberg, Day 1976, A Principle for Resilient Sharing of Distributed Resources; DSLabs, lab 2.
 */
export const primaryBackup = (
  options: PrimaryBackupOptions,
): {
  readonly viewService: Bound<Views>;
  readonly server: Bound<PrimaryOrBackup>;
  readonly client: Bound<ReplicatedList>;
} => {
  const requests = channel<ListRequest, ListReply>("requests");
  const routes = channel<"route?", Route>("route");
  const pings = channel<Ping, View>("view");
  const client = listClient(options.viewService, routeOfView(options.firstView), deadPings * options.pingMs);
  return {
    viewService: stack(viewService(options), { servers: pings.callee, clients: routes.callee }),
    server: stack(server(options), { clients: requests.callee, views: pings.caller, peers: network() }),
    client: stack(client, { servers: requests.caller, directory: routes.caller }),
  };
};
