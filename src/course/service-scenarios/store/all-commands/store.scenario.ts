import { shared, stack } from "../../../../model/index.ts";
import { coordinator } from "../../../../service/store/coordinator/coordinator.ts";
import type { AnyProperty } from "../../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  type Call,
  type Draw,
  type FaultBudget,
  integer,
  type Setup,
  scenario,
} from "../../../../tools/simulator/index.ts";
import { slowdownOf } from "../../../textbook/slow-network.setup.ts";
import { keepsAcknowledged, repairEnds } from "../../raft/invariants/repair.ts";
import { answersAreKept } from "../../replication/answers-are-kept.ts";
import { weakest } from "../../replication/replicate.ts";
import { type CoordinationRules, coordinationSetup, countMs } from "../coordination/cluster.ts";
import { storeLabels } from "../labels.ts";
import { storeViews } from "../store.views.ts";
import { clientsFollowModel, replicasFollowModel, watchesFollowModel } from "./answer-properties.ts";
import { clientsCatchUp, leasesOutlastClaims, locksFollowQueue } from "./claim-properties.ts";
import { anyRequestClient } from "./client.ts";
import { etcdCommandOf, etcdQueryOf, etcdWatchOf } from "./etcd-requests.ts";
import type { Asked } from "./journal.ts";
import { drawChurn, drawCommand, drawQuery, drawWatch, limitsFor, queues } from "./requests.ts";

type Kind = Asked["kind"] | "churn";

/** The kinds of requests that a client draws from. Each client has its own mix, so some runs are mostly about locks. */
const mixes: readonly (readonly Kind[])[] = [
  ["execute", "execute", "execute", "query", "query", "watch", "acquire"],
  ["acquire", "acquire", "execute"],
  ["execute", "execute", "execute", "watch"],
  ["execute", "query"],
  ["acquire", "query", "query"],
  ["churn", "churn", "churn", "execute"],
  ["churn"],
];

const drawAsked = (draw: Draw, kind: Kind, value: string, ttlMs: number, isEtcd: boolean): Asked => {
  switch (kind) {
    case "execute":
    case "churn": {
      const command = kind === "churn" ? drawChurn(draw, value) : drawCommand(draw, value, ttlMs);
      return { kind: "execute", command: isEtcd ? etcdCommandOf(draw, command) : command };
    }
    case "query": {
      const query = isEtcd ? etcdQueryOf(draw, drawQuery(draw)) : drawQuery(draw);
      return { kind, query, consistency: draw.chance("stale", 0.2) ? "serializable" : "linearizable" };
    }
    case "watch":
      return { kind, request: isEtcd ? etcdWatchOf(drawWatch(draw)) : drawWatch(draw) };
    case "acquire": {
      const lock = {
        prefix: draw.pick("queue", [queues[0], ...queues]),
        value,
        waits: !draw.chance("only tries", 0.3),
      };
      return {
        kind,
        ttlMs: ttlMs * draw.pick("time to live", [2, 1, 4]),
        lock: draw.chance("no lock", 0.15) ? null : lock,
      };
    }
  }
};

export const drawCalls = (draw: Draw, client: number, calls: number, ttlMs: number): readonly Call[] => {
  const mix = draw.pick("mix", mixes);
  const isEtcd = draw.chance("speaks etcd's dialect", 0.4);
  const count = calls || draw.pick("calls", [8, 4, 16, 30]);
  return Array.from({ length: count }, (_, at) => {
    const asked = drawAsked(draw, draw.pick("request", mix), `${client}.${at + 1}`, ttlMs, isEtcd);
    const isKept = asked.kind === "watch" || asked.kind === "acquire";
    const keepMs = isKept ? draw.pick("kept for", [null, ttlMs / 10, ttlMs, 3 * ttlMs]) : null;
    // Requests of the same moment travel in one batch.
    const afterMs = draw.chance("at once", 0.3) ? 0 : draw.pause("pause", Math.ceil((12 * ttlMs) / count));
    return { request: "ask", args: [asked, keepMs], afterMs };
  });
};

const parameters = {
  replicas: integer("replicas", 3, 1, 7),
  clients: integer("clients", 3, 1, 10),
  calls: integer("requests of each client; 0: each run draws them", 0, 0, 1_000),
};

const setupOf = (
  { replicas, clients, calls }: Readonly<Record<keyof typeof parameters, number>>,
  rules: Partial<CoordinationRules>,
  slowdown: number,
  faults: FaultBudget,
  more: readonly AnyProperty[] = [],
): Setup => {
  const ttlMs = 200 * slowdown;
  const limits = { ...limitsFor(ttlMs, rules.graceMs?.(countMs) ?? countMs), retention: { revisions: 6 } };
  const checks = [
    replicasFollowModel,
    clientsFollowModel,
    watchesFollowModel,
    locksFollowQueue,
    leasesOutlastClaims,
    clientsCatchUp,
  ];
  return coordinationSetup(rules, {
    replicas,
    clients,
    slowdown,
    workMs: 1_500,
    limits,
    faults,
    clientOn(client) {
      const store = shared(client);
      return stack(anyRequestClient, { coordinator: stack(coordinator(rules), { store }), store });
    },
    calls: (draw, client) => drawCalls(draw, client, calls, ttlMs),
    properties: [...checks.map((check) => check(limits)), answersAreKept(), ...more],
  });
};

export const storeScenario: AnyScenario = scenario({
  id: "service/store",
  title: "The whole store against a reference model",
  about:
    "Clients put, delete, read, compact, watch, and take leases and locks, all on the same few keys. Some use etcd's variants of the requests. They also revoke each other's leases and delete keys from the queues of locks. The store keeps its values and history in tiny files, which crashes tear. A model that shares no code with the store follows the log, and every answer and event is compared with it.",
  model: weakest,
  labels: storeLabels,
  views: storeViews,
  parameters,
  setup: (values, _model, rules: Partial<CoordinationRules>, settings) =>
    setupOf(values, rules, slowdownOf(settings), { fullDisks: 1, badReads: 1 }),
});

export const repairScenario: AnyScenario = scenario({
  id: "service/repair",
  title: "The store with damaged disks",
  about:
    "The clients of service/store, while disks lose synced data: the end of a log or all of it, a file or its end, or one bit. At most a minority of the disks is damaged at a time. Each replica repairs itself from the leader, and every answer still equals the model's.",
  model: weakest,
  labels: storeLabels,
  views: storeViews,
  parameters: { ...parameters, replicas: integer("replicas", 3, 3, 7) },
  setup: (values, _model, rules: Partial<CoordinationRules>, settings) =>
    setupOf(values, rules, slowdownOf(settings), { damagedDisks: 4 }, [
      keepsAcknowledged("replica.log"),
      repairEnds("replica.log"),
    ]),
});
