import {
  type Bound,
  type Channel,
  channel,
  type IO,
  type Links,
  type Module,
  type NodeId,
  type Nothing,
  network,
  stack,
} from "../../../model/index.ts";
import { fifoLink } from "../links/index.ts";
import { type Chain, type ChainOptions, chainMaster, routeOfChain } from "./chain-master.ts";
import { listClient, type Route } from "./list-client.ts";
import {
  isSameRequest,
  type ListReply,
  type ListRequest,
  type ListUpdate,
  type ReplicatedList,
  replyTo,
} from "./replicated-list.ts";

type Message =
  | { readonly kind: "forward"; readonly updates: readonly ListUpdate[] }
  | { readonly kind: "ack"; readonly committed: number }
  /** To a new predecessor: how many updates the sender has. */
  | { readonly kind: "resume"; readonly chain: Chain; readonly received: number; readonly committed: number }
  | { readonly kind: "version?"; readonly read: ListRequest }
  | { readonly kind: "version"; readonly read: ListRequest; readonly committed: number };

interface State {
  chain: Chain;
  /** Hist in the paper. Version v of the list is its first v updates. */
  readonly history: ListUpdate[];
  /**
   * How many updates are known to have reached the tail. The paper calls the remaining updates Sent, and CRAQ calls
   * them dirty.
   */
  committed: number;
  /** False at a spare until it has its predecessor's history. */
  hasHistory: boolean;
  /** Whether the successor was sent the whole history, so that it can take the next update. */
  isLinked: boolean;
  /** How many updates a new successor has, while it waits for the rest. Otherwise null. */
  resumeAt: number | null;
}

interface ServerSpec {
  provides: Nothing;
  uses: { clients: Channel<ListReply, ListRequest>; master: Channel<"alive", Chain>; peers: Links<Message> };
  state: State;
  timers: { heartbeat: [] };
}

type Io = IO<ServerSpec>;
type Bug = ChainOptions["bug"];

const predecessor = ({ chain: { servers } }: State, io: Io): NodeId | undefined =>
  servers.find((_, at) => servers[at + 1] === io.self);
const successor = ({ chain: { servers } }: State, io: Io): NodeId | undefined =>
  servers.find((_, at) => servers[at - 1] === io.self);
const tail = (s: State): NodeId => s.chain.servers.at(-1)!;

const reply = (s: State, io: Io, request: ListRequest, version: number): void =>
  io.clients.send(request.clientId, replyTo(request, s.history.slice(0, version)));

const store = (s: State, io: Io, updates: readonly ListUpdate[]): void => {
  s.history.push(...updates);
  s.hasHistory = true;
  const next = successor(s, io);
  if (next !== undefined && s.isLinked) io.peers.send(next, { kind: "forward", updates });
};

const commit = (s: State, io: Io, committed: number): void => {
  if (committed <= s.committed) return;
  s.committed = committed;
  const previous = predecessor(s, io);
  if (previous !== undefined) io.peers.send(previous, { kind: "ack", committed });
};

const adopt = (s: State, io: Io, chain: Chain): void => {
  if (chain.number <= s.chain.number) return;
  const oldPredecessor = predecessor(s, io);
  const oldSuccessor = successor(s, io);
  s.chain = chain;
  if (successor(s, io) !== oldSuccessor) Object.assign(s, { isLinked: false, resumeAt: null });
  const previous = predecessor(s, io);
  // The message carries the new chain, so an old tail that receives it stops answering reads before the new tail
  // starts.
  if (previous !== undefined && previous !== oldPredecessor)
    io.peers.send(previous, { kind: "resume", chain, received: s.history.length, committed: s.committed });
};

const update = (s: State, io: Io, request: ListUpdate, bug: Bug): void => {
  if (s.chain.servers[0] !== io.self || !s.hasHistory) return io.note("not the head");
  const position = s.history.findIndex((known) => isSameRequest(known, request));
  if (position < 0) store(s, io, [request]);
  // The request is a retry of a committed update. Reply here, because the tail may have crashed before it replied.
  else if (position < s.committed) reply(s, io, request, s.committed);
  if (bug === "head-acknowledges") reply(s, io, request, s.history.length);
};

const query = (s: State, io: Io, read: ListRequest, { readsAt, bug }: ChainOptions): void => {
  const isUpToDate = s.hasHistory || bug === "new-tail-reads-at-once";
  if (!isUpToDate) return io.note("waits for the history");
  if (readsAt === "tail" && tail(s) !== io.self) return io.note("not the tail");
  if (bug === "reads-dirty-version") return reply(s, io, read, s.history.length);
  // Every update passes this server before the tail. If none is dirty here, the tail has the same version.
  const isClean = s.committed === s.history.length || bug === "reads-last-clean-version";
  if (isClean) return reply(s, io, read, s.committed);
  io.mark("asks the tail for the version");
  io.peers.send(tail(s), { kind: "version?", read });
};

const receive = (s: State, io: Io, from: NodeId, m: Message): void => {
  switch (m.kind) {
    case "forward":
      if (from === predecessor(s, io)) store(s, io, m.updates);
      return;
    case "ack":
      return commit(s, io, m.committed);
    case "resume":
      adopt(s, io, m.chain);
      if (from === successor(s, io)) s.resumeAt = m.received;
      return commit(s, io, m.committed);
    case "version?":
      if (tail(s) === io.self && s.hasHistory)
        io.peers.send(from, { kind: "version", read: m.read, committed: s.committed });
      return;
    case "version":
      return reply(s, io, m.read, m.committed);
  }
};

const server = (options: ChainOptions): Module<ServerSpec> => {
  const { master, servers, heartbeatMs, bug } = options;
  return {
    name: "server of a chain",
    source: "van Renesse, Schneider 2004, section 3; Terrace, Freedman 2009, section 2.3",
    marks: ["asks the tail for the version"],
    init: ({ self }) => ({
      chain: { number: 1, servers },
      history: [],
      committed: 0,
      hasHistory: servers.includes(self),
      isLinked: true,
      resumeAt: null,
    }),
    start: (_s, io) => io.timers.heartbeat.set(heartbeatMs),
    whenever(s, io) {
      // A new successor first gets the updates that it lacks.
      if (s.resumeAt !== null && s.hasHistory) {
        const updates = bug === "skips-missed-updates" ? [] : s.history.slice(s.resumeAt);
        io.peers.send(successor(s, io)!, { kind: "forward", updates });
        Object.assign(s, { isLinked: true, resumeAt: null });
      }
      // An update is committed when it reaches the tail, or when a server that has it becomes the tail.
      if (tail(s) === io.self) {
        for (const request of s.history.slice(s.committed)) reply(s, io, request, s.history.length);
        commit(s, io, s.history.length);
      }
    },
    upon: {
      request: {},
      clients: {
        deliver: (s, io, _client, request) =>
          request.kind === "append" ? update(s, io, request, bug) : query(s, io, request, options),
      },
      peers: { deliver: receive },
      master: { deliver: (s, io, _master, chain) => adopt(s, io, chain) },
      timer: {
        heartbeat(_s, io) {
          io.master.send(master, "alive");
          io.timers.heartbeat.set(heartbeatMs);
        },
      },
    },
  };
};

/**
 * Chain replication, as a stack for each role. Updates pass from the head to the tail, which replies and answers reads.
 * A chain of n servers survives n − 1 crashes. In CRAQ every server answers reads.
 *
 * Source: van Renesse, Schneider 2004, Chain Replication for Supporting High Throughput and Availability; Terrace,
 * Freedman 2009, Object Storage on CRAQ.
 */
export const chainReplication = (
  options: ChainOptions,
): { readonly master: Bound<Nothing>; readonly server: Bound<Nothing>; readonly client: Bound<ReplicatedList> } => {
  const { master, servers, readsAt, heartbeatMs } = options;
  const requests = channel<ListRequest, ListReply>("requests");
  const routes = channel<"route?", Route>("route");
  const heartbeats = channel<"alive", Chain>("chain");
  const peers = stack(fifoLink<Message>(), { perfect: network() });
  const client = listClient(master, routeOfChain({ number: 1, servers }, readsAt), heartbeatMs);
  return {
    master: stack(chainMaster(options), { servers: heartbeats.callee, clients: routes.callee }),
    server: stack(server(options), { clients: requests.callee, master: heartbeats.caller, peers }),
    client: stack(client, { servers: requests.caller, directory: routes.caller }),
  };
};
