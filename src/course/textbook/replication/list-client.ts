import type { Channel, IO, Module, NodeId } from "../../../model/index.ts";
import type { ListReply, ListRequest, ReplicatedList } from "./replicated-list.ts";

/** The servers to which clients send their requests in one configuration. */
export interface Route {
  readonly number: number;
  readonly updates: NodeId;
  readonly reads: readonly NodeId[];
}

interface ListClientSpec {
  provides: ReplicatedList;
  uses: { servers: Channel<ListRequest, ListReply>; directory: Channel<"route?", Route> };
  state: { route: Route; requests: number; pending: ListRequest | null };
  timers: { retry: [] };
}

type State = ListClientSpec["state"];

/** A client that caches the route. After a timeout it asks `directory` for the current one, and retries. */
export const listClient = (directory: NodeId, first: Route, retryMs: number): Module<ListClientSpec> => {
  const send = (s: State, io: IO<ListClientSpec>, request: ListRequest): void => {
    const { updates, reads } = s.route;
    s.pending = request;
    io.servers.send(request.kind === "append" ? updates : reads[(io.self + request.number) % reads.length]!, request);
    io.timers.retry.set(retryMs);
  };
  return {
    name: "client of a replicated list",
    source: "van Renesse, Schneider 2004, section 2",
    init: () => ({ route: first, requests: 0, pending: null }),
    upon: {
      request: {
        append: (s, io, item) => send(s, io, { kind: "append", item, clientId: io.self, number: ++s.requests }),
        read: (s, io) => send(s, io, { kind: "read", clientId: io.self, number: ++s.requests }),
      },
      servers: {
        deliver(s, io, _server, { number, items }) {
          if (number !== s.pending?.number) return;
          s.pending = null;
          io.timers.retry.cancel();
          if (items === undefined) io.up.appendReturn();
          else io.up.readReturn(items);
        },
      },
      directory: {
        deliver(s, io, _directory, route) {
          if (route.number > s.route.number) s.route = route;
          if (s.pending !== null) send(s, io, s.pending);
        },
      },
      timer: {
        retry(_s, io) {
          io.directory.send(directory, "route?");
          io.timers.retry.set(retryMs);
        },
      },
    },
  };
};
