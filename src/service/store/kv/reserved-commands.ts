import { isCompactorWrite } from "../etcd/compactor-write.ts";
import type { EtcdOperation } from "../etcd/etcd-types.ts";

/** The deepest nesting of transactions that is accepted on a full disk. A client that frees space needs no more. */
const depthMax = 8;

const addsNothing = (operation: EtcdOperation | undefined, depth: number): boolean => {
  if (operation?.kind !== "transaction") return operation?.kind === "delete" || operation?.kind === "range";
  const { success, failure } = operation;
  const allAddNothing = (branch: readonly EtcdOperation[]): boolean =>
    Array.isArray(branch) && branch.every((each) => addsNothing(each, depth + 1));
  return depth < depthMax && allAddNothing(success) && allAddNothing(failure);
};

/**
 * The kinds of commands that always work on a full disk. `access` includes the tokens of logins, without which some
 * clients could not even read.
 */
const reservedKinds: readonly unknown[] = ["renew", "revoke", "compact", "access"];

/**
 * Whether a command works on a full disk. It does if it adds neither a value nor a lease, or if it is the write with
 * which Kubernetes begins a compaction. The command has not been validated yet.
 */
export const usesReserve = (command: { readonly kind?: unknown } | null): boolean =>
  reservedKinds.includes(command?.kind) || addsNothing(command as EtcdOperation, 0) || isCompactorWrite(command);
