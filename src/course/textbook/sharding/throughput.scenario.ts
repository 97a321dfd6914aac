import { type AnyScenario, choice, integer, type Script, scenario } from "../../../tools/simulator/index.ts";
import { idsFrom } from "../roles.setup.ts";
import { requireDelaysUpTo } from "../slow-network.setup.ts";
import { transact } from "../transactions/transaction-workload.setup.ts";
import { clusterOf, replicasOf } from "./cluster.setup.ts";
import { shardingLabels } from "./labels.setup.ts";
import { requestsComplete, throughputAtLeast } from "./properties.ts";

/** Clients start when every group has had time to elect a leader. */
const startMs = 250;
/** The part of the groups' capacity that must be reached. */
const efficiency = 0.75;
const delayMsMax = 0.5;

export const throughputScenario: AnyScenario = scenario({
  id: "sharding/throughput",
  title: "More groups, more throughput, unless one shard is hot",
  about:
    "Each replica takes costMs to apply a command, so more replicas add no capacity, but more groups do. The groups must reach three quarters of groups × 1,000 / costMs transactions a second. They fall short if all clients write to one shard, or if transactions span two groups, which takes five commands instead of one. No faults are injected.",
  model: { network: "reliable", nodes: "crash-stop", timing: "synchronous" },
  labels: shardingLabels,
  parameters: {
    groups: integer("groups, with one shard each", 2, 1, 16),
    replicas: integer("replicas of each group", 3, 1, 5),
    costMs: integer("milliseconds that a replica takes to apply a command", 10, 1, 100),
    clients: integer("clients for each group", 2, 1, 16),
    transactions: integer("transactions of each client", 6, 4, 200),
    load: choice("shard of a transaction: the client's own, a random one, or always the first", [
      "even",
      "random",
      "hot",
    ]),
    acrossPercent: integer("share of transactions that also write to the next shard, in percent", 0, 0, 100),
  },
  setup: (
    { groups: count, replicas, costMs, transactions, load, acrossPercent, ...values },
    _model,
    _rules,
    settings,
  ) => {
    // A transaction takes four message delays. The delays must be short enough for the other clients to keep the group
    // busy during that time.
    const boundMs = Math.max(delayMsMax, ((values.clients - 1) * costMs) / 4);
    requireDelaysUpTo(
      boundMs,
      settings,
      "the groups would be idle, and miss their throughput. Raise clients or costMs",
    );
    const groups = replicasOf(count, replicas);
    const clients = idsFrom(0, count * values.clients);
    // Longer than any queue, so that no retry adds to the load.
    const retryMs = 100 + 6 * clients.length * costMs;
    const options = { groups, owners: idsFrom(1, count), keysPerShard: clients.length, retryMs, costMs };
    return {
      processes: clusterOf(
        options,
        clients.map((client) => `client ${client + 1}`),
      ),
      workload: (draw) =>
        clients.map(
          (client): Script => ({
            node: groups.length * replicas + client,
            calls: idsFrom(0, transactions).map((at) => {
              const first = load === "hot" ? 0 : load === "even" ? client : draw.below("shard", count);
              const shards = idsFrom(first, draw.chance("across", acrossPercent / 100) ? 2 : 1);
              // Each client has its own key in every shard, so locks never conflict.
              const keys = shards.map((shard) => (shard % count) * clients.length + client);
              return transact(
                keys.map((key) => ({ kind: "append", key, value: `${at}` })),
                at === 0 ? startMs : 0,
              );
            }),
          }),
        ),
      properties: [
        throughputAtLeast(Math.floor((efficiency * count * 1_000) / costMs), clients.length * transactions),
        requestsComplete,
      ],
      f: 0,
      windowMs: startMs,
      patienceMs: transactions * retryMs,
      dials: { delayMsMin: 0.1, delayMsMax, syncMsMax: 0.5 },
    };
  },
  counterexamples: [
    {
      change: "a hot shard: one group does all the work",
      parameters: { load: "hot", replicas: 1, clients: 1, transactions: 4 },
      violates: "SHARD3",
    },
    {
      change: "every transaction spans two groups",
      parameters: { acrossPercent: 100, replicas: 1, clients: 1, transactions: 4 },
      violates: "SHARD3",
    },
  ],
});
