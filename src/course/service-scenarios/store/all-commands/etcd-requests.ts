// Turns random native requests into requests of etcd's dialect, and adds what only the dialect allows.

import type {
  EtcdCommand,
  EtcdOperation,
  EtcdQuery,
  EtcdRange,
  EtcdTransaction,
} from "../../../../service/store/etcd/etcd-types.ts";
import type { ChangesRequest, StoreCommand, StoreQuery } from "../../../../service/store/leases/coordination-types.ts";
import type { Draw } from "../../../../tools/simulator/index.ts";

const dialect = "etcd";

/**
 * The lease ids that a grant may ask for. With 0 the store chooses the id. The other ids are few, so that grants often
 * name a lease that exists or has ended.
 */
const chosenIds = [0, 0, "4611686018427387905", "-1", "-9223372036854775808"];

const rangeOf = <Range extends EtcdRange>(draw: Draw, range: Range): Range => ({
  ...range,
  ...(range.sort?.descending === false && draw.chance("implied order", 0.5) && { isOrderImplied: true }),
  ...(draw.chance("negative", 0.1) && {
    [draw.pick("field", ["revision", "limit", "modRevisionMin", "createRevisionMax"])]: draw.pick("number", [-1, -2]),
  }),
});

const transactionOf = (success: readonly EtcdOperation[]): EtcdTransaction => ({
  kind: "transaction",
  compare: [],
  success,
  failure: [],
});

const operationOf = (draw: Draw, operation: EtcdOperation): EtcdOperation => {
  if (operation.kind === "range") return rangeOf(draw, operation);
  if (operation.kind === "delete") return operation;
  if (operation.kind === "transaction") {
    const branch = (operations: readonly EtcdOperation[]) => operations.map((each) => operationOf(draw, each));
    return { ...operation, success: branch(operation.success), failure: branch(operation.failure) };
  }
  const isValid = !draw.chance("gives what it ignores", 0.1);
  return {
    ...operation,
    ...(draw.chance("ignores the value", 0.15) && { ignoreValue: true, ...(isValid && { value: "" }) }),
    ...(draw.chance("ignores the lease", 0.15) && { ignoreLease: true, ...(isValid && { lease: 0 }) }),
  };
};

/**
 * A put, either alone or inside a transaction that etcd's dialect treats differently: only the dialect accepts it, or
 * the dialect decides it differently.
 */
const aroundPut = (draw: Draw, put: EtcdOperation & { readonly kind: "put" }): EtcdOperation => {
  const { key } = put;
  const wipe = { kind: "delete", key, end: "\0" } as const;
  const compare = [{ key, target: "value", relation: "=", value: String(put.value) }] as const;
  const shape = draw.below("around a put", 40);
  if (shape === 0) return transactionOf([wipe, put]);
  if (shape === 1) return transactionOf([wipe, put, wipe]);
  return shape < 6 ? transactionOf([put, { ...transactionOf([]), compare }]) : put;
};

export const etcdCommandOf = (draw: Draw, command: StoreCommand): EtcdCommand => {
  switch (command.kind) {
    case "grant":
      return { dialect, ...command, lease: draw.pick("chosen id", chosenIds) };
    case "compact":
      return { dialect, ...command, ...(draw.chance("compacts nothing", 0.1) && { revision: 0 }) };
    case "renew":
    case "revoke":
      return { dialect, ...command };
    default:
      return { dialect, ...operationOf(draw, command.kind === "put" ? aroundPut(draw, command) : command) };
  }
};

export const etcdQueryOf = (
  draw: Draw,
  query: Exclude<StoreQuery, ChangesRequest>,
): Exclude<EtcdQuery, { readonly kind: "changes" }> => {
  if ("kind" in query)
    return query.kind === "lease" ? { dialect, ...query, withKeys: draw.chance("keys", 0.5) } : { dialect, ...query };
  const kind = draw.pick("etcd query", ["range", "range", "transaction", "hash"] as const);
  if (kind === "hash") return { dialect, kind, revision: query.revision ?? 0 };
  const range = rangeOf(draw, query);
  if (kind === "range") return { dialect, ...range };
  const compare = [
    { key: query.key, target: "version", relation: "<", value: draw.between("version", -1, 3) },
  ] as const;
  return { dialect, ...transactionOf([{ kind: "range", ...range }]), compare };
};

export const etcdWatchOf = (request: ChangesRequest): ChangesRequest & { readonly dialect: "etcd" } => ({
  dialect,
  ...request,
});
