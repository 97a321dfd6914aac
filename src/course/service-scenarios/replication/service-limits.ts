import type { NodeId } from "../../../model/index.ts";
import type { ForwardingLimits } from "../../../service/replication/replica/forwarding.ts";
import type { ReplicaState } from "../../../service/replication/replica/replica-state.ts";
import type { ClientSessions, SessionLimits } from "../../../service/replication/sessions/client-sessions.ts";
import { type AnyProperty, type Inspection, property, type RunSite } from "../../../tools/checkers/index.ts";

/** The paths of the replica's module and of the state machine's host. */
const replicaPath = "replica";
const machinePath = "replica.machine";

type Replica = ReplicaState<unknown>;

/** The limits in a replica's options. */
export interface ReplicaLimits {
  readonly waitingMax: number;
  readonly queriesMax: number;
  readonly forwarding: ForwardingLimits;
  /** Bytes of the smallest command. */
  readonly commandBytesMin: number;
  /** Chunks of the largest snapshot that the service's state needs. */
  readonly chunksMax: number;
}

const sumOf = <T>(all: Iterable<T>, amountOf: (one: T) => number): number => {
  let sum = 0;
  for (const one of all) sum += amountOf(one);
  return sum;
};

/**
 * Yields the state of the module at `path`: for the process that just took a step, or for all processes if there is no
 * such process. Clients are skipped, because they don't have the module.
 */
const statesOf = function* <S>(
  look: Inspection,
  nodes: readonly NodeId[],
  path: string,
): Iterable<readonly [NodeId, S]> {
  for (const node of look.node === undefined ? nodes : [look.node]) {
    const state = look.state(node, path) as S | undefined;
    if (state !== undefined) yield [node, state];
  }
};

const commandsOf = ({ sent, proposed, waiting }: Replica): number =>
  sumOf(sent, ({ run }) => run.count) +
  sumOf([...proposed.values(), ...waiting.values()], (one) => (one.kind === "execute" ? one.commands : 0));

const opensOf = ({ proposed, waiting }: Replica): number =>
  sumOf([...proposed.values(), ...waiting.values()], ({ kind }) => (kind === "open" ? 1 : 0));

const queriesOf = ({ batch, reading }: Replica): number =>
  sumOf([...reading.values(), batch].flat(), ({ ids }) => ids.length);

const forwardedBytesOf = ({ forwarding }: Replica): number => sumOf(forwarding.pending.values(), ({ bytes }) => bytes);

/**
 * A replica's counters equal what is really pending. A counter that leaks would eventually reject every request, and
 * one that is too low would disable its limit.
 */
const countsAreRight = (): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[] }>({
    id: "CountsAreRight",
    kind: "safety",
    text: "A replica counts exactly the commands, queries and forwarded bytes that are pending.",
    init: ({ nodes }: RunSite) => ({ nodes }),
    inspect({ nodes }, look, report) {
      for (const [node, replica] of statesOf<Replica>(look, nodes, replicaPath)) {
        const compare = (what: string, counted: number, real: number): void => {
          if (real > 0) report.premise();
          if (counted !== real)
            report.violated(`process ${node} counts ${counted} ${what}, and ${real} are pending`, look.event);
        };
        compare("commands", replica.commands, commandsOf(replica));
        compare("queries", replica.queries, queriesOf(replica));
        compare("forwarded bytes", replica.forwarding.bytes, forwardedBytesOf(replica));
      }
    },
  });

/**
 * Every forwarded request ends, at the follower and at the leader. Otherwise it would count against the limit forever.
 */
const forwardedRequestsEnd = (): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly pending: number[] }>({
    id: "ForwardedRequestsEnd",
    kind: "liveness",
    text: "Every request that a follower forwards is eventually answered or given up, and no longer counted.",
    init: ({ nodes }: RunSite) => ({ nodes, pending: nodes.map(() => 0) }),
    inspect({ nodes, pending }, look, report) {
      for (const [node, { forwarding }] of statesOf<Replica>(look, nodes, replicaPath)) {
        pending[node] = forwarding.pending.size + forwarding.guests.size;
        if (forwarding.pending.size > 0) report.premise();
      }
    },
    pending({ pending }, { correct }) {
      const node = correct.find((one) => pending[one]! > 0);
      return node === undefined ? null : `process ${node} counts ${pending[node]} forwarded requests as pending`;
    },
  });

/**
 * How to measure something that has a limit, such as the bytes in a queue. `amountOf` reads it from the state of the
 * module at `path`. `sizeMin` is the size of the smallest item, so the queue is full once that no longer fits.
 */
interface Measure<S> {
  readonly path: string;
  readonly max: number;
  readonly sizeMin?: number;
  readonly amountOf: (state: S) => number;
}

/**
 * Checks that a measured amount never exceeds `max`. For the statistics, the property counts as checked each time the
 * amount has reached the limit and drops again.
 */
const limit = <S>(id: string, text: string, { path, max, sizeMin = 1, amountOf }: Measure<S>): AnyProperty =>
  property<{ readonly nodes: readonly NodeId[]; readonly before: number[] }>({
    id,
    kind: "safety",
    text,
    init: ({ nodes }: RunSite) => ({ nodes, before: nodes.map(() => 0) }),
    on({ before }, { kind, node }) {
      if (kind === "crash") before[node] = 0;
    },
    inspect({ nodes, before }, look, report) {
      const isFull = (amount: number): boolean => amount + sizeMin > max;
      for (const [node, state] of statesOf<S>(look, nodes, path)) {
        const amount = amountOf(state);
        if (isFull(before[node]!) && !isFull(amount)) report.premise();
        if (amount > max) report.violated(`process ${node} has ${amount} where ${max} are allowed`, look.event);
        before[node] = amount;
      }
    },
  });

const ofReplica = (max: number, amountOf: (replica: Replica) => number, sizeMin = 1): Measure<Replica> => ({
  path: replicaPath,
  max,
  amountOf,
  sizeMin,
});

interface Sessions {
  readonly sessions: ClientSessions<unknown>;
}

/** Properties for the limits of client sessions. */
export const sessionLimits = ({
  sessionsMax,
  commandsMax,
}: Omit<SessionLimits, "expiryMs">): readonly AnyProperty[] => [
  limit<Sessions>("Sessions", "The client sessions of a service never exceed their limit.", {
    path: machinePath,
    max: sessionsMax,
    amountOf: ({ sessions }) => sessions.size,
  }),
  limit<Sessions>(
    "AnswersOfSession",
    "The answers that a session remembers never exceed its limit of pending commands.",
    {
      path: machinePath,
      max: commandsMax,
      amountOf: ({ sessions }) => Math.max(0, ...[...sessions.values()].map(({ ends }) => ends.size)),
    },
  ),
];

/** Properties for the limits of a replica. */
export const replicaLimits = ({
  waitingMax,
  queriesMax,
  forwarding,
  commandBytesMin,
  chunksMax,
}: ReplicaLimits): readonly AnyProperty[] => [
  countsAreRight(),
  forwardedRequestsEnd(),
  limit("PendingCommands", "A replica takes no command while too many are pending.", ofReplica(waitingMax, commandsOf)),
  limit(
    "PendingSessions",
    "A replica opens no session while too many requests are pending.",
    ofReplica(waitingMax, opensOf),
  ),
  limit("PendingQueries", "A replica takes no query while too many are pending.", ofReplica(queriesMax, queriesOf)),
  limit(
    "ForwardedRequests",
    "A follower forwards no request while too many have no answer.",
    ofReplica(forwarding.requestsMax, ({ forwarding: { pending } }) => pending.size),
  ),
  limit(
    "ForwardedBytes",
    "A follower forwards no command while too many bytes have no answer.",
    ofReplica(forwarding.bytesMax, forwardedBytesOf, commandBytesMin),
  ),
  // This limit detects a snapshot that never ends. Such a snapshot delays no call, but the log would never be
  // compacted.
  limit(
    "SnapshotChunks",
    "A snapshot has no more chunks than its state needs.",
    ofReplica(chunksMax, ({ chunks }) => chunks),
  ),
];
