// Derives the requests that a store has applied from a replica's log, in the JSON of etcd's robustness model.
import assert from "node:assert/strict";
import { readLog } from "../../src/service/host/index.ts";
import { commandsOf, type Entry } from "../../src/service/replication/entry.ts";
import type { EtcdCommand, EtcdCompare, EtcdOperation, LeaseId } from "../../src/service/store/etcd/etcd-types.ts";

/** The entries of Raft's log, without those that a later leader replaced. */
const entriesIn = async (directory: string): Promise<readonly Entry[]> => {
  const entries: { readonly kind: string; readonly command: Entry }[] = [];
  for await (const line of readLog(directory, { values: true })) {
    if (!("index" in line) || line.name !== "entries") continue;
    if (line.kind === "append") entries[line.index] = line.value as (typeof entries)[number];
    else if (line.kind === "cut-from") entries.length = line.index;
    else assert.equal(line.index, 1, "a snapshot has replaced the start of the log");
  }
  return entries.flatMap(({ kind, command }) => (kind === "command" ? [command] : []));
};

/** A retried command is in the log several times. Only its first copy counts, and none that its client had given up. */
function* commandsIn(entries: readonly Entry[]): Generator<EtcdCommand> {
  const sessions = new Map<number, { doneBelow: number; readonly seen: Set<number> }>();
  for (const entry of entries) {
    for (const run of entry.kind === "execute" ? entry.runs : []) {
      const session = sessions.get(run.session) ?? { doneBelow: 0, seen: new Set() };
      sessions.set(run.session, session);
      session.doneBelow = Math.max(session.doneBelow, run.doneBelow);
      for (const [at, command] of commandsOf<EtcdCommand>(run)!.entries()) {
        const sequence = run.first + at;
        if (sequence >= session.doneBelow && !session.seen.has(sequence)) yield command;
        session.seen.add(sequence);
      }
    }
  }
}

const leaseOf = (id: LeaseId = 0): number => {
  assert.equal(typeof id, "number", "the store chooses lease ids that are safe integers");
  return id as number;
};

const conditionOf = (compare: EtcdCompare): object => {
  assert.ok(compare.relation === "=" && ["version", "mod"].includes(compare.target), JSON.stringify(compare));
  return { Key: compare.key, [compare.target === "version" ? "ExpectedVersion" : "ExpectedRevision"]: compare.value };
};

const operationOf = (operation: EtcdOperation): object => {
  assert.ok(operation.kind !== "transaction", "the model has no nested transactions");
  if (operation.kind === "delete") return { Type: "delete-operation", Delete: { Key: operation.key } };
  // A read changes nothing, so its options don't matter.
  if (operation.kind === "range") return { Type: "range-operation", Range: { Start: operation.key } };
  const { key, value, lease } = operation;
  const Value = { Value: typeof value === "string" ? value : Buffer.from(value).toString() };
  return { Type: "put-operation", Put: { Key: key, Value, LeaseID: leaseOf(lease) } };
};

const requestOf = (command: Exclude<EtcdCommand, { readonly kind: "grant" | "renew" }>): object => {
  if (command.kind === "compact") return { Type: "compact", Compact: { Revision: command.revision } };
  if (command.kind === "revoke") return { Type: "leaseRevoke", LeaseRevoke: { LeaseID: leaseOf(command.lease) } };
  const { compare, success, failure } =
    command.kind === "transaction" ? command : { compare: [], success: [command], failure: [] };
  const Txn = {
    Conditions: compare.map(conditionOf),
    OperationsOnSuccess: success.map(operationOf),
    OperationsOnFailure: failure.map(operationOf),
  };
  return { Type: "txn", Txn };
};

/** The log must be complete and committed: the replica has taken no snapshot, and the cluster is quiet. */
export const persistedRequests = async (directory: string): Promise<readonly object[]> => {
  const requests: object[] = [];
  const leases = new Set<number>([0]);
  for (const command of commandsIn(await entriesIn(directory))) {
    if (command.dialect !== "etcd" || command.kind === "grant" || command.kind === "renew") continue;
    // The id of a lease is chosen when its grant is applied, so the log lacks it. A grant changes no key, and clients use
    // only ids that they were granted, so the grant can stand just before the first use.
    if ("lease" in command && !leases.has(leaseOf(command.lease))) {
      leases.add(leaseOf(command.lease));
      requests.push({ Type: "leaseGrant", LeaseGrant: { LeaseID: command.lease } });
    }
    requests.push(requestOf(command));
  }
  return requests;
};
