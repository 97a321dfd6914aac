import { type Log, type Module, type NodeId, network, stack } from "../../../model/index.ts";
import type { Process } from "../../../tools/simulator/index.ts";
import type { CommandLog } from "../consensus/log/command-log.ts";
import { multiPaxos } from "../consensus/log/multi-paxos.ts";
import { idsFrom } from "../roles.setup.ts";
import { slowed } from "../slow-network.setup.ts";
import type { GroupCommand } from "./group-replica.ts";
import { controller, type ShardingOptions } from "./shard-messages.ts";
import { shardedStore } from "./sharded-store.ts";

/** The log of a group with one replica. It needs no elections and no heartbeats, so diagrams show only the sharding. */
const localLog: Module<{
  provides: CommandLog<GroupCommand>;
  uses: Record<never, never>;
  state: Record<never, never>;
  disk: { entries: Log<GroupCommand> };
}> = {
  name: "log of a single replica",
  source: "Gray 1978",
  disk: { entries: "log" },
  init: () => ({}),
  start(_s, io) {
    for (let at = 0; at < io.disk.entries.end; at++) io.up.committed(at + 1, io.disk.entries.at(at));
  },
  upon: {
    request: {
      propose(_s, io, command) {
        io.disk.entries.append(command);
        io.up.committed(io.disk.entries.end, command);
      },
    },
  },
};

/** The ids of the replicas of the controller and of each group. */
export const replicasOf = (groups: number, replicas: number): readonly (readonly NodeId[])[] =>
  idsFrom(0, groups + 1).map((group) => idsFrom(group * replicas, replicas));

/** The replicas, such as `group 1b`, and then the clients with these names. `slowdown` multiplies the timeouts. */
export const clusterOf = (options: ShardingOptions, clients: readonly string[], slowdown = 1): readonly Process[] => {
  const isReplicated = options.groups[controller]!.length > 1;
  const paxos = multiPaxos<GroupCommand>(slowed({ electionTimeoutMs: 100, heartbeatMs: 45 }, slowdown));
  const store = shardedStore(isReplicated ? stack(paxos, { links: network() }) : stack(localLog, {}), options);
  const replicas = options.groups.flatMap((members, group) =>
    members.map((_, at) => {
      const letter = isReplicated ? (10 + at).toString(36) : "";
      return {
        name: group === controller ? `controller ${letter}`.trim() : `group ${group}${letter}`,
        stack: store.groups[group]!,
      };
    }),
  );
  return [...replicas, ...clients.map((name) => ({ name, stack: store.client }))];
};
