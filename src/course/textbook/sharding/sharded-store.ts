import { among, type Bound, network, stack } from "../../../model/index.ts";
import type { CommandLog } from "../consensus/log/command-log.ts";
import { type GroupCommand, type GroupReplica, groupReplica } from "./group-replica.ts";
import { type ShardedStore, shardClient } from "./shard-client.ts";
import { shardController } from "./shard-controller.ts";
import { shardGroup } from "./shard-group.ts";
import { controller, type GroupMachine, type ShardingOptions, type ShardMessage } from "./shard-messages.ts";

/**
 * A store whose key ranges are spread over groups: a stack for the replicas of each group, and one for clients. Each
 * group runs its own instance of `log`. Ranges move while clients write, and transactions are strictly serializable.
 * Replicas may recover; clients must not, because they number their requests in memory.
 *
 * Source: MIT 6.5840, lab 5; DSLabs, lab 4; Corbett et al. 2012, Spanner.
 */
export const shardedStore = (
  log: Bound<CommandLog<GroupCommand>>,
  options: ShardingOptions,
): { readonly groups: readonly Bound<GroupReplica>[]; readonly client: Bound<ShardedStore> } => {
  const links = network<ShardMessage>("shards");
  const replicated = <State>(group: number, machine: GroupMachine<State>): Bound<GroupReplica> =>
    stack(groupReplica(machine, options), { log: among(options.groups[group]!, log), links });
  return {
    groups: options.groups.map((_, group) =>
      group === controller
        ? replicated(group, shardController(options))
        : replicated(group, shardGroup(group, options)),
    ),
    client: stack(shardClient(options), { links }),
  };
};
