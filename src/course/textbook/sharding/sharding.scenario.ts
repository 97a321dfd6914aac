import type { SystemModel } from "../../../model/index.ts";
import {
  type AnyScenario,
  type Call,
  choice,
  type Draw,
  integer,
  type ParameterValues,
  type Setup,
  scenario,
  toggle,
} from "../../../tools/simulator/index.ts";
import { idsFrom } from "../roles.setup.ts";
import { slowdownOf } from "../slow-network.setup.ts";
import { isolation } from "../transactions/properties.ts";
import { randomTransactions } from "../transactions/transaction-workload.setup.ts";
import { clusterOf, replicasOf } from "./cluster.setup.ts";
import { shardingLabels } from "./labels.setup.ts";
import { ownersOf, type Placement, placements } from "./placement.ts";
import { linearizableKeys, requestsComplete, singleOwner } from "./properties.ts";
import type { ShardingOptions } from "./shard-messages.ts";
import { acrossGroups, movingShard } from "./sharding.story.ts";

const model: SystemModel = { network: "fair-loss", nodes: "crash-recovery", timing: "eventually-synchronous" };

const parameters = {
  groups: integer("groups that store shards", 2, 2, 8),
  replicas: integer("replicas of each group, and of the controller", 3, 1, 5),
  shards: integer("shards", 2, 1, 32),
  keysPerShard: integer("consecutive keys in a shard", 1, 1, 10),
  placement: choice("how shards are assigned to groups", placements),
  joins: toggle("the last group starts empty, and shards first move as the placement requires", false),
  moves: integer("moves of a random shard to another group", 2, 0, 20),
  clients: integer("clients", 2, 1, 9),
  transactions: integer("transactions of each client", 3, 1, 50),
  checksOwners: toggle("check the owners of shards, besides what clients see", true),
  losesMajority: toggle("the majority of a group may stay down", false),
};

type Values = ParameterValues<typeof parameters>;
type Bug = Pick<ShardingOptions, "bug">;

const movesOf = (
  { placement, shards, groups, moves }: Values,
  first: readonly number[],
  draw: Draw,
): readonly Call[] => {
  const owners = [...ownersOf(placement as Placement, shards, groups)];
  const all = [...owners.entries()].filter(([shard, owner]) => owner !== first[shard]);
  for (let count = 0; count < moves; count++) {
    const shard = draw.below("shard", shards);
    owners[shard] = 1 + ((owners[shard]! + draw.below("group", groups - 1)) % groups);
    all.push([shard, owners[shard]]);
  }
  return all.map((args) => ({ request: "move", args, afterMs: draw.pause("pause", 100), until: ["moved"] }));
};

const setupOf = (values: Values, operations: number, { nodes }: SystemModel, { bug }: Bug, slowdown: number): Setup => {
  const { replicas, shards, keysPerShard, transactions, joins } = values;
  const groups = replicasOf(values.groups, replicas);
  const owners = ownersOf(values.placement as Placement, shards, values.groups - (joins ? 1 : 0));
  const options: ShardingOptions = { groups, owners, keysPerShard, retryMs: 100 * slowdown, costMs: 0, bug };
  const operator = groups.length * replicas;
  const keys = shards * keysPerShard;
  const load = randomTransactions(idsFrom(operator + 1, values.clients), { transactions, operations, keys }, 40);
  const f = values.losesMajority ? replicas : Math.floor((replicas - 1) / 2);
  return {
    processes: clusterOf(
      options,
      ["operator", ...idsFrom(1, values.clients).map((number) => `client ${number}`)],
      slowdown,
    ),
    workload: (draw) => [{ node: operator, calls: movesOf(values, owners, draw) }, ...load(draw)],
    properties: [
      operations === 1 ? linearizableKeys : isolation("strict-serializable"),
      ...(values.checksOwners && (values.moves > 0 || joins) ? [singleOwner(options)] : []),
      requestsComplete,
    ],
    f,
    faults: { candidates: groups.flat(), crashes: nodes === "crash-recovery" ? f + 2 : f },
    windowMs: 600,
    patienceMs: 1_000 * operations * (values.clients * transactions + values.moves + keys),
    adversaryIn: "consensus/flp",
    dials: { gstMs: 300, chaosDelayMsMax: 100, loss: 0.05, syncMsMax: 2, copyDelayMsMax: 200 },
  };
};

const groupFails = {
  change: "a group has a single replica, which crashes: its shards are unavailable",
  model: { nodes: "crash-stop" },
  parameters: { replicas: 1, losesMajority: true },
  violates: "SHARD2",
} as const;

export const movingRangesScenario: AnyScenario = scenario({
  id: "sharding/moving-ranges",
  title: "Sharding: ranges of keys move while clients write",
  about:
    "Each group replicates its shards with Multi-Paxos, and a replicated controller keeps the shard map. A group stops serving a shard before it hands the shard over. So a client with an old map is refused, fetches the new map and retries. With replicas=1 the diagram shows the sharding alone.",
  model,
  labels: shardingLabels,
  parameters,
  setup: (values, chosen, bug: Bug, settings) => setupOf(values, 1, chosen, bug, slowdownOf(settings)),
  tellingRun: movingShard,
  counterexamples: [
    groupFails,
    {
      name: "lost-write",
      change: "two groups own a shard during its move: a write to the old owner is lost",
      rules: { bug: "two-owners" },
      parameters: { replicas: 1 },
      violates: "LIN",
    },
  ],
});

export const shardedTransactionsScenario: AnyScenario = scenario({
  id: "sharding/transactions",
  title: "Transactions across shards: locks and commit over Paxos groups",
  about:
    "The first group of a transaction coordinates it. Locks, votes and decisions are in the groups' logs, so the crash of a replica blocks no transaction. A shard moves only after its locks are released. The transaction checker judges each history.",
  model,
  labels: shardingLabels,
  parameters: {
    ...parameters,
    transactions: { ...parameters.transactions, default: 2 },
    operations: integer("operations in a transaction", 2, 2, 10),
  },
  setup: (values, chosen, bug: Bug, settings) => setupOf(values, values.operations, chosen, bug, slowdownOf(settings)),
  tellingRun: acrossGroups,
  counterexamples: [groupFails],
});
