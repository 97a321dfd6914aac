// Each shard moves by itself. Its holder takes it through the configurations until one names another group, sends it there,
// and deletes it once that group confirms. One table of calls serves all shards. The client asks one server at a time.
// It runs on a student's Raft.
import {
  type Bound,
  type Channel,
  channel,
  type IO,
  type Links,
  type Module,
  network,
  type Port,
  renumbered,
  stack,
} from "quorate";
import type { ReplicatedLog } from "quorate/lab-raft";
import { protocol as raft } from "../raft/figure-2.ts";

export const exercise = "sharded-store";

type Owners = readonly (readonly number[])[];

interface Configuration {
  readonly number: number;
  readonly owners: Owners;
}

const shardOf = (key: string): number => key.charCodeAt(0) % 4;

interface ShardClient extends Port {
  readonly requests: {
    readonly configure: (configuration: Configuration) => void;
    readonly get: (key: string) => void;
    readonly put: (key: string, value: string) => void;
    readonly append: (key: string, text: string) => void;
  };
  readonly indications: { readonly result: (value: string) => void };
}

interface ShardServer extends Port {
  readonly requests: { readonly configure: (configuration: Configuration) => void };
  readonly indications: { readonly ready: (number: number) => void };
}

interface Request {
  readonly id: number;
  readonly key: string;
  readonly replaces: boolean;
  readonly text: string;
}

interface Result {
  readonly id: number;
  readonly value: string;
}

interface ClientSpec {
  provides: ShardClient;
  uses: { servers: Channel<Request, Result> };
  state: { owners: Owners; request: Request | null; attempts: Map<number, number> };
  disk: { id: number };
  timers: { timeout: [] };
}

/** Each group is known by its first server. The client stays with the server that has answered last. */
const ask = (s: ClientSpec["state"], io: IO<ClientSpec>, step: number): void => {
  const group = s.owners[shardOf(s.request!.key)]!;
  const attempt = (s.attempts.get(group[0]!) ?? 0) + step;
  s.attempts.set(group[0]!, attempt);
  io.servers.send(group[attempt % group.length]!, s.request!);
  io.timers.timeout.set(80);
};

const begin = (s: ClientSpec["state"], io: IO<ClientSpec>, request: Omit<Request, "id">): void => {
  io.disk.id.set(io.disk.id.value + 1);
  s.request = { ...request, id: io.disk.id.value };
  ask(s, io, 0);
};

const shardClient: Module<ClientSpec> = {
  name: "client",
  source: "my solution",
  disk: { id: 0 },
  init: () => ({ owners: [], request: null, attempts: new Map() }),
  upon: {
    request: {
      configure(s, _io, { owners }) {
        s.owners = owners;
      },
      get: (s, io, key) => begin(s, io, { key, replaces: false, text: "" }),
      put: (s, io, key, text) => begin(s, io, { key, replaces: true, text }),
      append: (s, io, key, text) => begin(s, io, { key, replaces: false, text }),
    },
    servers: {
      deliver(s, io, _from, { id, value }) {
        if (id !== s.request?.id) return;
        s.request = null;
        io.timers.timeout.cancel();
        io.up.result(value);
      },
    },
    timer: { timeout: (s, io) => ask(s, io, 1) },
  },
};

/** The move of a shard in configuration `number`. */
interface Move {
  readonly shard: number;
  readonly number: number;
}

interface Parcel extends Move {
  readonly kind: "parcel";
  readonly from: readonly number[];
  readonly values: readonly [string, string][];
  readonly results: readonly [number, Result][];
}

type Transfer = Parcel | (Move & { readonly kind: "receipt" });

type Entry =
  | Transfer
  | { readonly kind: "request"; readonly client: number; readonly via: number; readonly request: Request }
  | { readonly kind: "configurations"; readonly all: readonly Owners[] };

interface State {
  announced: Owners[];
  /** The configurations in the log. Number n is at place n - 1. */
  logged: readonly Owners[];
  /** For each shard, the last configuration in which this group has held it. */
  reached: number[];
  held: Set<number>;
  values: Map<string, string>;
  results: Map<number, Result>;
  outbox: Parcel[];
}

interface ServerSpec {
  provides: ShardServer;
  uses: { clients: Channel<Result, Request>; groups: Links<Transfer>; raft: ReplicatedLog };
  state: State;
  timers: { tick: [] };
}
type Io = IO<ServerSpec>;

const log = (io: Io, entry: Entry): void => io.raft.submit(JSON.stringify(entry));
const logConfigurations = (s: State, io: Io): void => log(io, { kind: "configurations", all: s.announced });

const pack = (s: State, io: Io, shard: number): void => {
  const values = [...s.values].filter(([key]) => shardOf(key) === shard);
  const number = s.reached[shard]! + 1;
  s.outbox.push({ kind: "parcel", shard, number, from: io.nodes, values, results: [...s.results] });
  for (const [key] of values) s.values.delete(key);
  s.held.delete(shard);
};

const advance = (s: State, io: Io): void => {
  for (const shard of [...s.held]) {
    while (s.logged[s.reached[shard]!]?.[shard]?.includes(io.self)) s.reached[shard]!++;
    if (s.reached[shard]! < s.logged.length) pack(s, io, shard);
  }
  const hasArrived = (owners: Owners, at: number): boolean =>
    owners.every((servers, shard) => !servers.includes(io.self) || s.reached[shard]! > at);
  if (s.outbox.length === 0 && s.logged.every(hasArrived)) io.up.ready(s.logged.length);
};

const learn = (s: State, io: Io, all: readonly Owners[]): void => {
  if (all.length <= s.logged.length) return;
  if (s.logged.length === 0)
    for (const [shard, servers] of all[0]!.entries()) if (servers.includes(io.self)) s.held.add(shard);
  s.logged = all;
};

const unpack = (s: State, io: Io, { shard, number, from, values, results }: Parcel): void => {
  // Configuration 1 must come first, since it may give this group the same shard.
  if (s.logged.length === 0) return;
  for (const to of from) io.groups.send(to, { kind: "receipt", shard, number });
  if (number <= s.reached[shard]!) return;
  for (const [key, value] of values) s.values.set(key, value);
  for (const [client, result] of results)
    if (result.id > (s.results.get(client)?.id ?? 0)) s.results.set(client, result);
  s.reached[shard] = number;
  s.held.add(shard);
};

const serve = (s: State, io: Io, { client, via, request }: Entry & { kind: "request" }): void => {
  const { id, key, replaces, text } = request;
  if (!s.held.has(shardOf(key))) return;
  if (id > (s.results.get(client)?.id ?? 0)) {
    s.values.set(key, (replaces ? "" : (s.values.get(key) ?? "")) + text);
    s.results.set(client, { id, value: s.values.get(key)! });
  }
  if (via === io.self) io.clients.send(client, s.results.get(client)!);
};

const tick = (s: State, io: Io): void => {
  if (s.announced.length > s.logged.length) logConfigurations(s, io);
  for (const parcel of s.outbox)
    for (const to of s.logged[parcel.number - 1]![parcel.shard]!) io.groups.send(to, parcel);
  io.timers.tick.set(150);
};

const shardServer: Module<ServerSpec> = {
  name: "server",
  source: "my solution",
  init: () => ({
    announced: [],
    logged: [],
    reached: [0, 0, 0, 0],
    held: new Set(),
    values: new Map(),
    results: new Map(),
    outbox: [],
  }),
  start: tick,
  upon: {
    request: { configure: (s, _io, { owners }) => void s.announced.push(owners) },
    clients: { deliver: (_s, io, client, request) => log(io, { kind: "request", client, via: io.self, request }) },
    groups: {
      deliver(s, io, _from, transfer) {
        if (transfer.kind === "parcel" || s.outbox.length > 0) log(io, transfer);
      },
    },
    raft: {
      elected: logConfigurations,
      apply(s, io, command) {
        const entry: Entry = JSON.parse(command);
        if (entry.kind === "request") return serve(s, io, entry);
        if (entry.kind === "configurations") learn(s, io, entry.all);
        if (entry.kind === "parcel") unpack(s, io, entry);
        if (entry.kind === "receipt")
          s.outbox = s.outbox.filter(({ shard, number }) => shard !== entry.shard || number !== entry.number);
        advance(s, io);
      },
    },
    timer: { tick },
  },
};

const calls = channel<Request, Result>("calls");
export const client: Bound<ShardClient> = stack(shardClient, { servers: calls.caller });
export const server: Bound<ShardServer> = stack(shardServer, {
  clients: calls.callee,
  groups: network(),
  raft: renumbered(raft),
});
