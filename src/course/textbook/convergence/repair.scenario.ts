import { channel, network, stack } from "../../../model/index.ts";
import { type AnyScenario, integer, scenario, toggle, UsageError } from "../../../tools/simulator/index.ts";
import { processes } from "../broadcast/broadcasting.setup.ts";
import { operationTermination } from "../registers/properties.ts";
import { manyWriters } from "../registers/register-workload.setup.ts";
import { setOrRemove } from "./data-types.scenario.ts";
import { convergenceLabels } from "./labels.setup.ts";
import { type MerkleOptions, merkleAntiEntropy } from "./merkle-anti-entropy.ts";
import { type RepairReply, type RepairRequest, readRepairClient, repairedReplica } from "./read-repair.ts";
import { noRollback, readValuesSpread, replicasConverge } from "./repair.properties.ts";
import { descent, resurrection, staleReplica } from "./repair.story.ts";
import { sessionProperty } from "./sessions/session.properties.ts";
import { everybodyUpdates, model, size } from "./state-based.scenario.ts";

export const readRepairScenario: AnyScenario = scenario({
  id: "convergence/read-repair",
  title: "Read repair: a reader updates the stale replicas",
  about:
    "A write waits for W of n replicas, and a read for R. If R + W > n, a client reads its own writes. The reader then sends the latest value to the replicas that missed it. Values that are never read need anti-entropy.",
  model,
  labels: convergenceLabels,
  parameters: {
    n: size.n,
    f: size.f,
    R: integer("replies that complete a read", 2, 1, 9),
    W: integer("replies that complete a write", 2, 1, 9),
    clients: integer("clients", 2, 1, 5),
    operations: integer("operations of each client", 4, 1, 30),
    repairs: toggle("reads repair stale replicas", true),
  },
  setup: ({ n, f, R, W, clients, operations, repairs }, _model, options: { readonly bug?: "repair-overwrites" }) => {
    if (Math.max(R, W) > n) throw new UsageError(`R and W are at most n, which is ${n}: lower them, or raise n`);
    const replicas = Array.from({ length: n }, (_, node) => node);
    const { caller, callee } = channel<RepairRequest<string>, RepairReply<string>>("store");
    const replica = stack(repairedReplica<string>(options), { clients: callee });
    const client = stack(readRepairClient<string>({ replicas, R, W, repairs }), { replicas: caller });
    return {
      processes: [
        ...replicas.map((node) => ({ name: `r${node}`, stack: replica })),
        ...Array.from({ length: clients }, (_, at) => ({ name: `c${at}`, stack: client })),
      ],
      workload: (draw) =>
        manyWriters(clients, operations)(draw).map((script) => ({ ...script, node: n + script.node })),
      properties: [
        sessionProperty("read-your-writes", (name, [value]) =>
          name === "read" ? { kind: "read" } : { kind: "write", value },
        ),
        { ...operationTermination("SG1"), name: "Termination" },
        noRollback,
        readValuesSpread(replicas),
      ],
      f,
      faults: { candidates: replicas },
      windowMs: 200,
    };
  },
  tellingRun: staleReplica,
  counterexamples: [
    {
      change: "a client writes to one replica and reads from another",
      parameters: { n: 2, R: 1, W: 1 },
      violates: "RYW",
    },
    {
      change: "reads don't repair: a replica that missed a write stays stale",
      parameters: { repairs: false },
      violates: "AE3",
    },
  ],
});

export const merkleScenario: AnyScenario = scenario({
  id: "convergence/merkle-anti-entropy",
  title: "Anti-entropy with Merkle trees: find the keys that differ",
  about:
    "Replicas compare trees of hashes from the root down, and exchange only the leaves that differ. A deleted key stays as a tombstone. If tombstones expire, a replica that lagged for longer brings the key back.",
  model,
  labels: convergenceLabels,
  parameters: {
    ...size,
    depth: integer("levels of the tree below its root", 2, 0, 16),
    graceMs: integer("milliseconds until a tombstone is dropped; 0: never", 0, 0, 100_000),
  },
  setup: ({ n, updates, f, depth, graceMs }, _model, { bug }: Pick<MerkleOptions, "bug">) => ({
    processes: processes(n, stack(merkleAntiEntropy<string>({ depth, graceMs, bug }), { links: network() })),
    workload: everybodyUpdates(n, updates, setOrRemove),
    properties: [noRollback, replicasConverge],
    f,
    windowMs: 300,
  }),
  tellingRun: descent,
  moreTellingRuns: [resurrection],
  counterexamples: [
    {
      change: "a tombstone expires before a slow replica has it: the deleted key comes back",
      parameters: { n: 2, graceMs: 30 },
      violates: "AE2",
    },
  ],
});
