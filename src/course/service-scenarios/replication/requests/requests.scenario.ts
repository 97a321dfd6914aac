import { type NodeId, stack } from "../../../../model/index.ts";
import type { SnapshotChunk } from "../../../../service/replication/apply/service-snapshot.ts";
import type { Entry } from "../../../../service/replication/entry.ts";
import { scatteredIdOffset } from "../../../../service/replication/replica/epochs.ts";
import type { OperatorAction } from "../../../../service/replication/replica/replica-port.ts";
import { replicatedService, type ServiceRules } from "../../../../service/replication/replicated-service.ts";
import {
  type AnyScenario,
  type Call,
  type Draw,
  integer,
  type Script,
  scenario,
} from "../../../../tools/simulator/index.ts";
import { slowdownOf, slowed } from "../../../textbook/slow-network.setup.ts";
import { logRequestsEnd } from "../../raft/invariants/request-ends.ts";
import type { RaftChanges } from "../../raft/known-bugs.ts";
import { changedRaft, hurried } from "../../raft/scenarios/cluster.ts";
import { counterMachine } from "../counter.ts";
import { counterLabels, serviceLabels } from "../labels.ts";
import { reportingSpace, sessions, simulatedLogOptions, weakest } from "../replicate.ts";
import { serviceViews } from "../service.views.ts";
import { replicaRequestsEnd } from "./request-ends.ts";
import { singleAttempts } from "./single-attempts.ts";

/** What a known bug of this scenario can change. */
export type RequestChanges = Partial<RaftChanges & Pick<ServiceRules, "replica">>;

const nodesUpTo = (count: number): NodeId[] => Array.from({ length: count }, (_, node) => node);

/**
 * Draws what the operator asks of every replica in one round. Each replica gets its own address, to tell them apart.
 */
const drawAction = (draw: Draw, nodes: readonly NodeId[]): ((call: number) => OperatorAction) => {
  const member = draw.pick("member", nodes);
  const kind = draw.pick("operation", [
    "transfer",
    "transfer",
    "voters",
    "learners",
    "removed",
    "removed",
    "address",
  ] as const);
  if (kind === "transfer") return () => ({ kind, to: member });
  if (kind === "address") return (call) => ({ kind, member, address: { peer: `peer-${call}`, client: "client" } });
  return () => ({ kind: "change members", change: { [kind]: [member] } });
};

/** The clients' calls follow the operator's closely, so that they are pending when roles or members change. */
const workloadOf =
  (replicas: number, rounds: number, slowdown: number) =>
  (draw: Draw): readonly Script[] => {
    const nodes = nodesUpTo(replicas);
    const scripts: Script[] = [];
    const call = (node: NodeId, made: (call: number) => Call): void =>
      void scripts.push({ node, calls: [made(scripts.length + 1)], resumes: true });
    let atMs = 120 * slowdown;
    for (let round = 0; round < rounds; round++) {
      atMs += draw.pause("operator's pause", 120) * slowdown;
      const action = drawAction(draw, nodes);
      for (const node of nodes) {
        call(node, (id) => ({ request: "operate", args: [id, action(id)], afterMs: atMs }));
        const request = draw.pick("call", ["query", "add", null]);
        const afterMs = atMs - 10 + draw.pause("client's pause", 40);
        if (request !== null) call(node, (id) => ({ request, args: [id], afterMs }));
      }
    }
    return scripts;
  };

const processesOf = (replicas: number, voters: number, { replica, ...changes }: RequestChanges, slowdown: number) => {
  const service = replicatedService(counterMachine, {
    replica: { tells: true, snapshotEvery: 4 },
    rules: { idOffsetOfTerm: scatteredIdOffset, ...(replica && { replica }) },
  });
  const options = {
    ...simulatedLogOptions(slowdown),
    ...slowed({ ...hurried, heartbeatMs: 25, catchUpMs: 300 }, slowdown),
    voters: nodesUpTo(voters),
    entriesKept: 1,
  };
  const log = stack(changedRaft<Entry, SnapshotChunk>(options, changes), { sessions: sessions("raft", 40 * slowdown) });
  const top = stack(singleAttempts, { replica: service.replica(log, undefined, sessions("forward", 40 * slowdown)) });
  return nodesUpTo(replicas).map((node) => ({ name: `replica ${node + 1}`, stack: top }));
};

/** A scenario in which requests are pending while the leader and the members change. */
export const requestsScenario: AnyScenario = scenario({
  id: "service/requests",
  title: "Changing leaders and members: every request ends once, and truthfully",
  about:
    "An operator transfers the leadership and changes the members, while clients call every replica. No client retries, since a retry would hide a lost request. Each request must end all the same, even at a replica that was removed or has no majority. A refusal must not deny an effect that the request may have.",
  model: weakest,
  labels: {
    ...serviceLabels,
    ...counterLabels,
    "request query": "query(call {0})",
    "request add": "add(call {0})",
    "request operate": "operate(call {0}: {1.kind}, {1.to:process?}, {1.change?})",
    removed: "remove {removed:process}",
    voters: "as voters {voters:process}",
    learners: "as learners {learners:process}",
    "indication ended": "ended(call {0}: {1:text})",
  },
  views: serviceViews(counterLabels),
  parameters: {
    replicas: integer("replicas", 4, 1, 9),
    voters: integer("voters at first; 0: each run draws them", 0, 0, 9),
    rounds: integer("requests of the operator", 4, 1, 100),
    f: integer("replicas that may stay down", 1, 0, 4),
  },
  setup({ replicas, voters, rounds, f }, _model, changes: RequestChanges, settings) {
    const slowdown = slowdownOf(settings);
    const votingAtFirst = (count: number) => processesOf(replicas, Math.min(replicas, count), changes, slowdown);
    return {
      processes: votingAtFirst(voters || replicas),
      workload: workloadOf(replicas, rounds, slowdown),
      properties: [...logRequestsEnd("replica.log"), ...replicaRequestsEnd("replica")],
      f,
      faults: { ...reportingSpace, crashes: 1, partitions: 3, slowDisks: 1 },
      windowMs: 500 * slowdown,
      patienceMs: 1_500 * slowdown,
      dials: { gstMs: 300, chaosDelayMsMax: 30, syncMsMax: 10 },
      swarm: (draw) => ({ processes: votingAtFirst(voters || draw.pick("voters", [replicas, 3, 2])) }),
    };
  },
});
