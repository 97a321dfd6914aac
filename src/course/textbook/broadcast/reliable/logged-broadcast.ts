import type { IO, Links, Module, NodeId, Port } from "../../../../model/index.ts";

/** A message with an id that is unique across restarts. */
export interface LoggedMessage<M> {
  readonly id: string;
  readonly origin: NodeId;
  readonly message: M;
}

/**
 * Broadcast among processes that crash and recover. To deliver a message is to store it in a durable log, because a crash
 * can erase a notification. Cachin, Guerraoui, Rodrigues 2011, modules 3.5 and 3.6.
 */
export interface LoggedBroadcast<M> extends Port {
  readonly requests: {
    /** Sends to all processes, including this one. */
    readonly broadcast: (message: M) => void;
  };
  readonly indications: {
    /** All messages delivered so far: after each new one, and after a restart. */
    readonly logged: (delivered: readonly LoggedMessage<M>[]) => void;
  };
}

/** Options of both logged broadcasts. */
export interface LoggedBroadcastOptions {
  /** A known bug to inject. */
  readonly bug?: "reuses-broadcast-ids" | "volatile-deliveries" | "silent-after-restart" | undefined;
}

interface BasicSpec<M> {
  provides: LoggedBroadcast<M>;
  uses: { stubborn: Links<LoggedMessage<M>> };
  state: { sent: number };
  disk: { delivered: readonly LoggedMessage<M>[] };
}

const identified = <M>(
  io: IO<BasicSpec<M>>,
  sequence: number,
  message: M,
  { bug }: LoggedBroadcastOptions,
): LoggedMessage<M> => {
  // The sequence number starts again after a crash, so the id must include the number of restarts too.
  const restarts = bug === "reuses-broadcast-ids" ? 0 : io.incarnation;
  return { id: `${io.self}.${restarts}.${sequence}`, origin: io.self, message };
};

const sendAll = <M>(io: IO<BasicSpec<M>>, m: LoggedMessage<M>): void => {
  for (const node of io.nodes) io.stubborn.send(node, m);
};

const logDeliver = <M>(io: IO<BasicSpec<M>>, m: LoggedMessage<M>): void => {
  if (io.disk.delivered.value.some(({ id }) => id === m.id)) return;
  io.disk.delivered.set([...io.disk.delivered.value, m]);
  io.up.logged(io.disk.delivered.value);
};

/**
 * Best-effort broadcast for processes that recover. Stubborn links retransmit forever, so a message reaches a process
 * even after its restart, and the log of delivered messages filters out the duplicates. If the sender crashes, some
 * processes may miss the message.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 3.7, "Logged Basic Broadcast".
 */
export const loggedBestEffortBroadcast = <M>({ bug }: LoggedBroadcastOptions = {}): Module<BasicSpec<M>> => ({
  name: "logged best-effort broadcast",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 3.7",
  disk: { delivered: [] },
  init: () => ({ sent: 0 }),
  start(_s, io) {
    if (io.incarnation === 0) return;
    if (bug === "volatile-deliveries") io.disk.delivered.set([]);
    io.up.logged(io.disk.delivered.value);
  },
  upon: {
    request: { broadcast: (s, io, message) => sendAll(io, identified(io, s.sent++, message, { bug })) },
    stubborn: { deliver: (_s, io, _from, m) => logDeliver(io, m) },
  },
});

interface UniformSpec<M> extends BasicSpec<M> {
  state: { sent: number; acks: Map<string, Set<NodeId>> };
  disk: { delivered: readonly LoggedMessage<M>[]; pending: readonly LoggedMessage<M>[] };
}

const storeAndRelay = <M>(io: IO<UniformSpec<M>>, m: LoggedMessage<M>): void => {
  if (io.disk.pending.value.some(({ id }) => id === m.id)) return;
  io.disk.pending.set([...io.disk.pending.value, m]);
  sendAll<M>(io, m);
};

/**
 * A process delivers a message once a majority has stored and relayed it. One process of that majority is correct, and
 * relays the message again after each restart. So acknowledgements keep arriving, and need not be stored on disk.
 *
 * Source: Cachin, Guerraoui, Rodrigues 2011, algorithm 3.8, "Logged Majority-Ack Uniform Reliable Broadcast".
 */
export const loggedUniformBroadcast = <M>({ bug }: LoggedBroadcastOptions = {}): Module<UniformSpec<M>> => ({
  name: "logged uniform broadcast",
  source: "Cachin, Guerraoui, Rodrigues 2011, algorithm 3.8",
  disk: { delivered: [], pending: [] },
  init: () => ({ sent: 0, acks: new Map() }),
  start(_s, io) {
    if (io.incarnation === 0) return;
    io.up.logged(io.disk.delivered.value);
    const toRelay = bug === "silent-after-restart" ? [] : io.disk.pending.value;
    for (const m of toRelay) sendAll<M>(io, m);
  },
  upon: {
    request: { broadcast: (s, io, message) => storeAndRelay(io, identified<M>(io, s.sent++, message, { bug })) },
    stubborn: {
      deliver(s, io, from, m) {
        storeAndRelay(io, m);
        const acks = (s.acks.get(m.id) ?? new Set<NodeId>()).add(from);
        s.acks.set(m.id, acks);
        if (acks.size > io.nodes.length / 2) logDeliver<M>(io, m);
      },
    },
  },
});
