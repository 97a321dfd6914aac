import { type ConsistencyModel, consistencyModels } from "../../../tools/checkers/index.ts";
import {
  type AnyScenario,
  choice,
  integer,
  type ParameterValues,
  type Setup,
  scenario,
  toggle,
} from "../../../tools/simulator/index.ts";
import { idsFrom, processesOf } from "../roles.setup.ts";
import { waitOrDie, writeSkew } from "./isolation.story.ts";
import { transactionLabels } from "./labels.setup.ts";
import { abortsNeedConcurrency, isolation, transactionsEnd } from "./properties.ts";
import { type SnapshotIsolationOptions, snapshotIsolation } from "./snapshot-isolation.ts";
import type { DatabaseRoles } from "./transaction-client.ts";
import { randomTransactions } from "./transaction-workload.setup.ts";
import { type TwoPhaseLockingOptions, twoPhaseLocking } from "./two-phase-locking.ts";

const model = { network: "reliable", nodes: "crash-stop", timing: "asynchronous" } as const;

const load = {
  clients: integer("clients", 3, 1, 9),
  transactions: integer("transactions of each client", 3, 1, 50),
  operations: integer("operations in a transaction", 2, 1, 10),
  keys: integer("keys", 2, 1, 20),
  claim: choice("isolation level that is checked", consistencyModels, "strict-serializable"),
  f: integer("clients that may crash", 0, 0, 8),
};

const setupOf = ({ server, client }: DatabaseRoles, servers: number, values: ParameterValues<typeof load>): Setup => {
  const clients = idsFrom(servers, values.clients);
  return {
    processes: [...processesOf("server", servers, server), ...processesOf("client", clients.length, client)],
    workload: randomTransactions(clients, values, 30),
    properties: [isolation(values.claim as ConsistencyModel), transactionsEnd, abortsNeedConcurrency],
    f: values.f,
    faults: { candidates: clients },
    windowMs: 200,
    patienceMs: 10_000 * values.transactions * values.operations,
  };
};

export const twoPhaseLockingScenario: AnyScenario = scenario({
  id: "transactions/two-phase-locking",
  title: "Two-phase locking: serializable, at the price of waiting",
  about:
    "A transaction locks what it reads and writes, and releases nothing before it ends. Two transactions could wait for each other at different servers, so the younger one aborts instead of waiting (wait-die). The transaction checker judges each history. No process crashes.",
  model,
  labels: transactionLabels,
  parameters: { servers: integer("servers", 2, 1, 9), ...load, waitDie: toggle("prevent deadlocks", true) },
  setup: ({ servers, waitDie, ...values }, _model, { bug }: Pick<TwoPhaseLockingOptions, "bug">) =>
    setupOf(twoPhaseLocking({ servers: idsFrom(0, servers), waitDie, bug }), servers, values),
  tellingRun: waitOrDie,
  counterexamples: [
    { change: "every transaction waits for its locks: deadlock", parameters: { waitDie: false }, violates: "TX2" },
    { change: "a client crashes while it holds a lock", parameters: { f: 1 }, violates: "TX2" },
  ],
});

export const snapshotIsolationScenario: AnyScenario = scenario({
  id: "transactions/snapshot-isolation",
  title: "Snapshot isolation: no waiting, but write skew",
  about:
    "A transaction reads from a snapshot, and of two concurrent writers of a key only the first commits. If each reads the key that the other writes, both commit, and no serial order explains it: see claim=serializable. With validatesReads=true one of them aborts. No process crashes.",
  model,
  labels: transactionLabels,
  parameters: {
    ...load,
    claim: { ...load.claim, default: "strong-snapshot-isolation" },
    validatesReads: toggle("a writer also aborts if a key that it read has changed", false),
  },
  setup: ({ validatesReads, ...values }, _model, { bug }: Pick<SnapshotIsolationOptions, "bug">) =>
    setupOf(snapshotIsolation({ server: 0, validatesReads, bug }), 1, values),
  tellingRun: writeSkew,
  counterexamples: [
    {
      change: "serializability, which is not claimed: write skew",
      parameters: { claim: "serializable" },
      violates: "TX1",
    },
  ],
});
