import { among, type NodeId } from "../../../model/index.ts";
import { withFiles } from "../../../service/replication/files/with-files.ts";
import type { ForwardMessage } from "../../../service/replication/replica/forwarding.ts";
import { replicatedService } from "../../../service/replication/replicated-service.ts";
import type { ServiceMessage } from "../../../service/replication/service-messages.ts";
import { defaultLayout, type Layout } from "../../../service/store/backend/layout.ts";
import { type keyValueMachine, storeOnVolume } from "../../../service/store/kv/key-value-machine.ts";
import {
  type KeyValueAnswer,
  type KeyValueOperation,
  type KeyValueResult,
  keyValueLimits,
  type RangeRequest,
} from "../../../service/store/kv/key-value-types.ts";
import { type AnyProperty, at, property } from "../../../tools/checkers/index.ts";
import { spelledOut } from "../../../tools/checkers/output-difference.ts";
import { type AnyScenario, integer, type Setup, scenario } from "../../../tools/simulator/index.ts";
import { slowdownOf } from "../../textbook/slow-network.setup.ts";
import { linearizableService } from "../replication/linearizable-service.ts";
import { appliedAtMostOnce, outcomesAreTrue, sameStateAtIndex } from "../replication/properties.ts";
import { clientTimes, type ReplicationRules, raftLog, sessions, weakest } from "../replication/replicate.ts";
import { type CallMaker, clientsOf } from "../replication/service-workload.ts";
import { keyValueModel } from "./key-value-model.ts";
import { storeLabels } from "./labels.ts";
import { storeViews } from "./store.views.ts";

const layout: Layout = { ...defaultLayout, fileBytesMin: 256, fileBytesMax: 1_024, tailBytesMax: 64, batchKeys: 2 };
const machine = withFiles((volume) => storeOnVolume(volume, {}, layout)) as ReturnType<typeof keyValueMachine>;

/**
 * The calls of the clients. A few puts together are as large as a reserve, and the keys are so long that a few of them
 * make a large checkpoint. Each value names its client and call. The second client only reads.
 */
const calls: CallMaker<KeyValueOperation, RangeRequest> = (draw, client, call) => {
  const key = draw.pick("key", ["a", "b", "c", "d"]).padEnd(300, ".");
  const kind = client === 2 ? "get" : draw.pick("operation", ["put", "put", "put", "get", "delete"]);
  if (kind === "get") return { kind: "query", query: { key, keysOnly: true } };
  if (kind === "delete") return { kind: "execute", command: { kind, key } };
  const value = `${client}.${call}`.padEnd(draw.pick("size of a value", [4, 900, 400]), ".");
  return { kind: "execute", command: { kind: "put", key, value } };
};

interface Reads {
  /** The latest query of each client, until the client gets an answer to any query. */
  readonly unanswered: Map<NodeId, string>;
}

const readsGoOn = (): AnyProperty =>
  property<Reads>({
    id: "ReadsGoOn",
    kind: "liveness",
    text: "Every read is eventually answered, also while disks stay full.",
    init: () => ({ unanswered: new Map() }),
    on({ unanswered }, { kind, node, name, args }, report) {
      if (kind === "request" && name === "query") {
        report.premise();
        unanswered.set(node, `call ${String(args[0])}, query(${spelledOut(args[1])})`);
      } else if (kind === "indication" && name === "result" && (args[1] as { readonly kind: string }).kind === "answer")
        unanswered.delete(node);
    },
    pending({ unanswered }) {
      for (const [node, query] of unanswered) return `process ${node} never gets an answer to ${query}`;
      return null;
    },
  });

const processesOf = (
  servers: readonly NodeId[],
  customers: readonly NodeId[],
  rules: Partial<ReplicationRules>,
  slowdown: number,
): Setup["processes"] => {
  const service = replicatedService(machine, {
    limits: { commandsMax: 4 },
    hashEvery: 4,
    replica: { tells: true, snapshotEvery: 12, countMs: 50 * slowdown, passMs: 750 * slowdown },
    client: { timeoutMs: 600_000, ...clientTimes(slowdown) },
    rules,
  });
  const log = among(servers, raftLog({ rules, bytesKept: 8_192 }, slowdown));
  const door = sessions<ServiceMessage<KeyValueAnswer, RangeRequest, KeyValueResult>>("service", 80 * slowdown);
  const forwards = among(
    servers,
    sessions<ForwardMessage<KeyValueAnswer, KeyValueResult>>("forward", 50 * slowdown, 12),
  );
  return [
    ...servers.map((node) => ({
      name: `replica ${node + 1}`,
      stack: service.server(log, among([node, ...customers], door), forwards),
    })),
    ...customers.map((node, client) => ({
      name: `client ${client + 1}`,
      stack: service.client(servers, among([...servers, node], door)),
    })),
  ];
};

export const fullDisksScenario: AnyScenario = scenario({
  id: "service/full-disks",
  title: "Disks that stay full: writes are refused, reads go on",
  about:
    "Any of the disks fill, some for good, and some before their replica has a reserve. A write without space would hold back every later answer. So replicas ask before they write: the leader refuses puts once no majority has space, a follower falls behind, and a checkpoint waits for room.",
  model: weakest,
  labels: { ...storeLabels, put: "put({key})" },
  views: storeViews,
  parameters: {
    replicas: integer("replicas", 3, 1, 7),
    clients: integer("clients", 2, 1, 10),
    calls: integer("calls of each client", 16, 1, 1_000),
  },
  setup: ({ replicas, clients, calls: callsEach }, _model, rules: Partial<ReplicationRules>, settings) => {
    const servers = Array.from({ length: replicas }, (_, node) => node);
    const customers = Array.from({ length: clients }, (_, client) => replicas + client);
    return {
      processes: processesOf(servers, customers, rules, slowdownOf(settings)),
      workload: clientsOf(
        { replicas, clients, calls: callsEach, pauseMs: 60, aheadMax: 0 },
        calls as CallMaker<unknown, unknown>,
      ),
      properties: [
        readsGoOn(),
        outcomesAreTrue(),
        appliedAtMostOnce(),
        linearizableService(machine, "LIN", keyValueModel(keyValueLimits)),
        at("replica.machine", sameStateAtIndex()),
      ],
      // No replica may stay down, because a replica that has fallen behind for good already counts as a failure.
      f: 0,
      faults: { candidates: servers, crashes: 2, partitions: 1, lastingFullDisks: replicas },
      windowMs: 600,
      patienceMs: 2_500,
      adversaryIn: "consensus/flp",
      dials: { gstMs: 300, boundFactorMax: 5 },
    };
  },
});
