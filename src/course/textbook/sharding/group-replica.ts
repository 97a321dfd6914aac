import { equal, type IO, type Links, type Module, type NodeId, type Port } from "../../../model/index.ts";
import { type CommandLog, pendingCommandsMax } from "../consensus/log/command-log.ts";
import type { GroupMachine, Outgoing, ShardingOptions, ShardMessage } from "./shard-messages.ts";

/** A message in the log of a group. Only the replica that proposed it sends the replies. */
export type GroupCommand = ShardMessage & { readonly proposer: NodeId };

/** What a replica reports. */
export interface GroupReplica extends Port {
  readonly requests: Record<never, never>;
  readonly indications: {
    /** From this index of its log on, the group serves these shards. */
    readonly serves: (change: { readonly shards: readonly number[]; readonly index: number }) => void;
  };
}

interface ReplicaSpec<State> {
  provides: GroupReplica;
  uses: { log: CommandLog<GroupCommand>; links: Links<ShardMessage> };
  state: {
    readonly data: State;
    /** Committed commands that wait for the processor. */
    readonly backlog: { readonly index: number; readonly command: GroupCommand }[];
    /** The requests that were outstanding when the resend timer was set. */
    watched: readonly Outgoing[];
  };
  timers: { work: []; resend: [] };
}

/** A replica of a group: every message to the group goes through its log, and then to its state machine. */
export const groupReplica = <State>(
  machine: GroupMachine<State>,
  { groups, retryMs, costMs }: ShardingOptions,
): Module<ReplicaSpec<State>> => {
  type Spec = ReplicaSpec<State>;

  const send = (io: IO<Spec>, all: readonly Outgoing[]): void => {
    for (const one of all)
      for (const node of "group" in one ? groups[one.group]! : [one.clientId]) io.links.send(node, one.message);
  };

  const watch = (s: Spec["state"], io: IO<Spec>): void => {
    s.watched = machine.outstanding(s.data);
    if (s.watched.length > 0) io.timers.resend.set(retryMs);
  };

  const applyNext = (s: Spec["state"], io: IO<Spec>): void => {
    const { index, command } = s.backlog.shift()!;
    const before = machine.served(s.data);
    const outgoing = machine.apply(s.data, command);
    const shards = machine.served(s.data);
    if (!equal(before, shards)) io.up.serves({ shards, index });
    if (command.proposer === io.self) send(io, outgoing);
    if (s.watched.length === 0) watch(s, io);
    if (s.backlog.length > 0) io.timers.work.set(costMs);
  };

  return {
    name: "replica of a group",
    source: "Schneider 1990",
    init: () => ({ data: machine.init(), backlog: [], watched: [] }),
    upon: {
      request: {},
      links: {
        deliver(s, io, _from, message) {
          if (s.backlog.length < pendingCommandsMax) io.log.propose({ ...message, proposer: io.self });
        },
      },
      log: {
        committed(s, io, index, command) {
          if (command === null) return;
          s.backlog.push({ index, command });
          if (costMs === 0) applyNext(s, io);
          else if (s.backlog.length === 1) io.timers.work.set(costMs);
        },
      },
      timer: {
        work: applyNext,
        // Every replica repeats overdue requests, because the one that sent them may have crashed.
        resend(s, io) {
          const earlier = s.watched;
          watch(s, io);
          send(
            io,
            s.watched.filter((request) => earlier.some((old) => equal(old, request))),
          );
        },
      },
    },
  };
};
