import {
  equal,
  type IO,
  type Links,
  type Module,
  type NodeId,
  type Port,
  type Signed,
  type Spec,
} from "../../../model/index.ts";
import { type ClientMessage, type Hello, isClientMessage, type Reply, type Request } from "./messages.ts";
import type { PbftClientOptions } from "./options.ts";

/** The client's interface to a replicated service. At most one operation may be pending. */
export interface Invocations<Operation, Result> extends Port {
  readonly requests: {
    /** Starts an operation. An indication ends it. */
    readonly invoke: (operation: Operation) => void;
  };
  readonly indications: {
    /** The result that the correct replicas gave. */
    readonly returned: (result: Result) => void;
    /** The replicas have dropped the result or this client. It is unknown whether the operation took effect. */
    readonly forgotten: () => void;
  };
}

interface ClientState<Operation, Result> {
  /** The id under which the client signs requests, if that differs from its process id. */
  identity?: NodeId;
  /** The timestamp of the last request. It must not exceed the sequence number under which that request is executed. */
  timestamp: number;
  view: number;
  /** An operation that waits for the replicas to welcome this client. */
  next: { readonly operation: Operation } | null;
  open: Signed<Request<Operation>> | null;
  replies: Reply<Result>[];
  repliedBy: NodeId[];
  /** The last executed sequence number of each replica that has answered the latest `hello`. */
  welcomes: Map<NodeId, number>;
  /** The time of the last result or quorum of welcomes. Null while the client waits for welcomes. */
  heardAtMs: number | null;
}

export interface ClientSpec<Operation, Result> extends Spec {
  provides: Invocations<Operation, Result>;
  uses: { replicas: Links<ClientMessage<Operation, Result>> };
  state: ClientState<Operation, Result>;
  timers: { retry: [] };
}

/** After this long without contact, busy replicas may have forgotten the client, so it sends `hello` again. */
const silentMsMax = 10_000;

/**
 * Sends `hello` to the replicas that have not answered yet. Their `welcome` has their last executed sequence number.
 */
const greet = (
  { welcomes, identity }: ClientState<unknown, unknown>,
  io: ClientIO,
  replicas: readonly NodeId[],
): void => {
  for (const to of replicas)
    if (!welcomes.has(to))
      io.replicas.send(to, { kind: "hello", hello: io.sign<Hello>({ client: identity ?? io.self, to }) });
};

type ClientIO = IO<ClientSpec<unknown, unknown>>;

/** Sends the queued operation to the primary. */
const send = (s: ClientState<unknown, unknown>, io: ClientIO, replicas: readonly NodeId[], retryMs: number): void => {
  if (s.next === null) return;
  s.open = io.sign<Request<unknown>>({
    client: s.identity ?? io.self,
    timestamp: ++s.timestamp,
    operation: s.next.operation,
  });
  s.next = null;
  s.replies = [];
  s.repliedBy = [];
  io.replicas.send(replicas[s.view % replicas.length]!, { kind: "request", request: s.open });
  io.timers.retry.set(retryMs);
};

/** Counts one reply of each replica. Returns all replies so far with the same outcome as this one. */
const countReply = (
  s: ClientState<unknown, unknown>,
  io: ClientIO,
  reply: Signed<Reply<unknown>>,
): readonly Reply<unknown>[] => {
  const { signer, body } = reply;
  const isForOpen = body.timestamp === s.open?.body.timestamp && body.client === s.open.body.client;
  const at = s.repliedBy.includes(signer) ? s.repliedBy.indexOf(signer) : s.repliedBy.length;
  // A replica may replace its reply `ahead`, because it executes the request once the sequence numbers have caught up.
  const isFinal = at < s.replies.length && s.replies[at]!.outcome.kind !== "ahead";
  if (!isForOpen || isFinal || !io.verify(reply)) return [];
  s.repliedBy[at] = signer;
  s.replies[at] = body;
  return s.replies.filter(({ outcome }) => equal(outcome, body.outcome));
};

interface ClientSettings {
  readonly replicas: readonly NodeId[];
  readonly retryMs: number;
  readonly f: number;
  /** The number of equal replies that make a result trustworthy: of f + 1 replies, one comes from a correct replica. */
  readonly replyQuorum: number;
}

/** Fills in the defaults, and derives f and the reply quorum. */
export const clientSettingsOf = ({ replicas, retryMs = 300 }: Omit<PbftClientOptions, "bug">): ClientSettings => {
  const f = Math.floor((replicas.length - 1) / 3);
  return { replicas, retryMs, f, replyQuorum: f + 1 };
};

/** The module of a client with these settings. If `nextIdentity` is null, the client never changes its identity. */
export const clientModule = <Operation, Result>(
  { replicas, retryMs, f, replyQuorum }: ClientSettings,
  nextIdentity: (() => NodeId) | null,
): Module<ClientSpec<Operation, Result>> => {
  const client: Module<ClientSpec<unknown, unknown>> = {
    name: "PBFT client",
    source: "Castro and Liskov 1999, section 4.1",
    init: () => ({
      timestamp: 0,
      view: 0,
      next: null,
      open: null,
      replies: [],
      repliedBy: [],
      welcomes: new Map(),
      heardAtMs: null,
    }),
    start: (s, io) => greet(s, io, replicas),
    upon: {
      request: {
        invoke(s, io, operation) {
          s.next = { operation };
          if (s.heardAtMs !== null && io.clock("monotonic") - s.heardAtMs < silentMsMax)
            return send(s, io, replicas, retryMs);
          if (s.heardAtMs !== null) {
            s.heardAtMs = null;
            s.welcomes.clear();
            greet(s, io, replicas);
          }
          io.timers.retry.set(retryMs);
        },
      },
      replicas: {
        deliver(s, io, from, m) {
          if (!replicas.includes(from) || !isClientMessage(m)) return io.note("ignores a message from", from);
          if (m.kind === "welcome") {
            s.welcomes.set(from, m.sequence);
            if (s.heardAtMs !== null || s.welcomes.size < replicas.length - f) return;
            // Ignore the f highest sequence numbers, which may be lies. Some correct replica has reached at least the
            // next highest.
            const [sequence] = [...s.welcomes.values()].sort((a, b) => b - a).slice(f);
            s.timestamp = Math.max(s.timestamp, sequence!);
            s.heardAtMs = io.clock("monotonic");
            return send(s, io, replicas, retryMs);
          }
          if (m.kind !== "reply" || m.reply.signer !== from) return;
          const { body } = m.reply;
          const agreeing = countReply(s, io, m.reply);
          if (agreeing.length < replyQuorum || (body.outcome.kind === "ahead" && nextIdentity === null)) return;
          // Take the lowest view. At least one of these replies is correct, so a faulty replica cannot raise that
          // minimum.
          s.view = Math.min(...agreeing.map(({ view }) => view));
          s.open = null;
          s.heardAtMs = io.clock("monotonic");
          io.timers.retry.cancel();
          if (body.outcome.kind === "ahead") {
            Object.assign(s, { identity: nextIdentity!(), timestamp: 0, heardAtMs: null, welcomes: new Map() });
            greet(s, io, replicas);
          }
          if (body.outcome.kind === "result") io.up.returned(body.outcome.result);
          else io.up.forgotten();
        },
      },
      timer: {
        retry(s, io) {
          if (s.open !== null) {
            // Sign again: a host may use message authentication codes at first, but signs a retry, which all replicas
            // can verify.
            s.open = io.sign(s.open.body);
            for (const replica of replicas) io.replicas.send(replica, { kind: "request", request: s.open });
          } else if (s.next !== null) greet(s, io, replicas);
          else return;
          io.timers.retry.set(retryMs);
        },
      },
    },
  };
  return client as unknown as Module<ClientSpec<Operation, Result>>;
};

/**
 * A client that switches to its next identity after the cluster was restored from a backup. It can't just lower its
 * timestamp: an old request with that timestamp could be replayed, and the client would mistake the reply for the
 * answer to its new request. A client without identities retries until the sequence numbers have caught up.
 */
export const clientWithIdentities = <Operation, Result>(
  options: Omit<PbftClientOptions, "bug">,
  nextIdentity: (() => NodeId) | null,
): Module<ClientSpec<Operation, Result>> => clientModule(clientSettingsOf(options), nextIdentity);

/**
 * A client of PBFT. It sends a request to the primary, and after a timeout to all replicas. It accepts a result that
 * f + 1 replicas agree on, since one of them is correct.
 *
 * Source: Castro and Liskov 1999, section 4.1.
 */
export const pbftClient = <Operation, Result>(options: PbftClientOptions): Module<ClientSpec<Operation, Result>> =>
  clientModule(clientSettingsOf(options), null);
