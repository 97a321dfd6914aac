// A group finishes one configuration before it begins the next. The new owner asks for a shard, and the old owner keeps a
// frozen copy. Each shard has its own table of calls. Every server submits what it gets, and every server replies.
import { type Bound, type IO, type Links, type Module, network, type Port, renumbered, stack } from "quorate";
import { type ReplicatedLog, protocol as raft } from "quorate/lab-raft";

export const exercise = "sharded-store";

interface Configuration {
  readonly number: number;
  readonly owners: readonly (readonly number[])[];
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

interface Id {
  readonly incarnation: number;
  readonly serial: number;
}

interface Call extends Id {
  readonly kind: "get" | "put" | "append";
  readonly client: number;
  readonly key: string;
  readonly text: string;
}

interface Reply extends Id {
  readonly kind: "reply";
  readonly value: string;
}

/** A shard as it was when configuration `number` took it from its owner. */
interface Copy {
  readonly kind: "copy";
  readonly shard: number;
  readonly number: number;
  readonly values: readonly [string, string][];
  readonly replies: readonly [number, Reply][];
}

type Message = Call | Reply | Copy | { readonly kind: "pull"; readonly shard: number; readonly number: number };
type Command = Call | Copy | { readonly kind: "adopt"; readonly next: Configuration } | { readonly kind: "nothing" };

const retryMs = 200;
const compare = (a: Id, b: Id): number => a.incarnation - b.incarnation || a.serial - b.serial;

interface ClientSpec {
  provides: ShardClient;
  uses: { links: Links<Message> };
  state: { owners: Configuration["owners"]; serial: number; pending: Call | null };
  timers: { retry: [] };
}

const send = (s: ClientSpec["state"], io: IO<ClientSpec>): void => {
  if (s.pending === null) return;
  for (const to of s.owners[shardOf(s.pending.key)]!) io.links.send(to, s.pending);
  io.timers.retry.set(retryMs);
};

const call = (s: ClientSpec["state"], io: IO<ClientSpec>, kind: Call["kind"], key: string, text: string): void => {
  s.pending = { kind, client: io.self, incarnation: io.incarnation, serial: ++s.serial, key, text };
  send(s, io);
};

const shardClient: Module<ClientSpec> = {
  name: "client",
  source: "my solution",
  init: () => ({ owners: [], serial: 0, pending: null }),
  upon: {
    request: {
      configure(s, _io, { owners }) {
        s.owners = owners;
      },
      get: (s, io, key) => call(s, io, "get", key, ""),
      put: (s, io, key, text) => call(s, io, "put", key, text),
      append: (s, io, key, text) => call(s, io, "append", key, text),
    },
    links: {
      deliver(s, io, _from, m) {
        if (m.kind !== "reply" || s.pending === null || compare(m, s.pending) !== 0) return;
        s.pending = null;
        io.up.result(m.value);
      },
    },
    timer: { retry: send },
  },
};

interface Shard {
  readonly values: Map<string, string>;
  /** The reply to each client's last call. */
  readonly replies: Map<number, Reply>;
}

interface State {
  /** The configurations that this server has got. All other fields follow from the log. */
  known: Configuration[];
  current: Configuration;
  /** The shards that the group serves. */
  shards: Map<number, Shard>;
  /** The previous owners of the shards that have not arrived. */
  missing: Map<number, readonly number[]>;
  frozen: Copy[];
}

interface ServerSpec {
  provides: ShardServer;
  uses: { links: Links<Message>; raft: ReplicatedLog };
  state: State;
  timers: { retry: [] };
}
type Io = IO<ServerSpec>;

const submit = (io: Io, command: Command): void => io.raft.submit(JSON.stringify(command));

const proceed = (s: State, io: Io): void => {
  const { number } = s.current;
  for (const [shard, servers] of s.missing)
    for (const to of servers) io.links.send(to, { kind: "pull", shard, number });
  const next = s.known[number];
  if (s.missing.size === 0) io.up.ready(number);
  if (s.missing.size === 0 && next !== undefined) submit(io, { kind: "adopt", next });
  if (s.missing.size > 0 || next !== undefined) io.timers.retry.set(retryMs);
};

const freeze = (s: State, shard: number, number: number): void => {
  const { values, replies } = s.shards.get(shard)!;
  s.frozen.push({ kind: "copy", shard, number, values: [...values], replies: [...replies] });
  s.shards.delete(shard);
};

const adopt = (s: State, io: Io, next: Configuration): void => {
  if (next.number !== s.current.number + 1 || s.missing.size > 0) return;
  for (const [shard, servers] of next.owners.entries()) {
    const [had, has] = [s.shards.has(shard), servers.includes(io.self)];
    if (had && !has) freeze(s, shard, next.number);
    if (had || !has) continue;
    if (next.number === 1) s.shards.set(shard, { values: new Map(), replies: new Map() });
    else s.missing.set(shard, s.current.owners[shard]!);
  }
  s.current = next;
  proceed(s, io);
};

const install = (s: State, io: Io, copy: Copy): void => {
  if (copy.number !== s.current.number || !s.missing.has(copy.shard)) return;
  s.shards.set(copy.shard, { values: new Map(copy.values), replies: new Map(copy.replies) });
  s.missing.delete(copy.shard);
  if (s.missing.size === 0) proceed(s, io);
};

const execute = (s: State, io: Io, m: Call): void => {
  const shard = s.shards.get(shardOf(m.key));
  if (shard === undefined) return;
  const last = shard.replies.get(m.client);
  if (last === undefined || compare(m, last) > 0) {
    const value = m.kind === "put" ? m.text : (shard.values.get(m.key) ?? "") + m.text;
    shard.values.set(m.key, value);
    shard.replies.set(m.client, { kind: "reply", incarnation: m.incarnation, serial: m.serial, value });
  }
  io.links.send(m.client, shard.replies.get(m.client)!);
};

const shardServer: Module<ServerSpec> = {
  name: "server",
  source: "my solution",
  init: () => ({ known: [], current: { number: 0, owners: [] }, shards: new Map(), missing: new Map(), frozen: [] }),
  upon: {
    request: {
      configure(s, io, configuration) {
        s.known.push(configuration);
        proceed(s, io);
      },
    },
    links: {
      deliver(s, io, from, m) {
        if (m.kind === "reply") return;
        if (m.kind !== "pull") return submit(io, m);
        const copy = s.frozen.find(({ shard, number }) => shard === m.shard && number === m.number);
        if (copy !== undefined) io.links.send(from, copy);
      },
    },
    raft: {
      elected: (_s, io) => submit(io, { kind: "nothing" }),
      apply(s, io, text) {
        const command: Command = JSON.parse(text);
        if (command.kind === "adopt") adopt(s, io, command.next);
        else if (command.kind === "copy") install(s, io, command);
        else if (command.kind !== "nothing") execute(s, io, command);
      },
    },
    timer: { retry: proceed },
  },
};

export const client: Bound<ShardClient> = stack(shardClient, { links: network("shards") });
export const server: Bound<ShardServer> = stack(shardServer, { links: network("shards"), raft: renumbered(raft) });
