// kube-apiserver begins each compaction with a small transaction, and compacts only if that succeeds: see `Compact` in
// k8s.io/apiserver 0.34, pkg/storage/etcd3/compact.go. If a full store refused this write, it would stay full.

import { closeSegment } from "../history/history.ts";
import { isEtcdOperation } from "../kv/command-shape.ts";
import { chargesHistory, type KeyValueState } from "../kv/key-value-state.ts";
import type { Keys } from "../kv/key-value-types.ts";
import { reservedHistoryBytesMax } from "../leases/queue-rules.ts";
import { isEtcd } from "./dialect.ts";
import type { EtcdOperation } from "./etcd-types.ts";

/** The value that the compactor writes is a revision in decimal digits. */
const valueBytesMax = 20;

const namesOnlyKey = ({ key, end }: Keys): boolean => key === "compact_rev_key" && !end;

/**
 * Whether a command is the small write with which Kubernetes begins a compaction. The command has not been validated.
 */
export const isCompactorWrite = (command: unknown): boolean => {
  const operation = command as EtcdOperation;
  if (!isEtcd(command) || operation.kind !== "transaction" || !isEtcdOperation(command)) return false;
  const { compare, success, failure } = operation;
  return (
    compare.length === 1 &&
    compare.every((condition) => namesOnlyKey(condition) && condition.target === "version") &&
    success.length === 1 &&
    success.every(
      (put) =>
        put.kind === "put" && namesOnlyKey(put) && put.value.length <= valueBytesMax && !put.lease && !put.ignoreValue,
    ) &&
    failure.length <= 1 &&
    failure.every((get) => get.kind === "range" && namesOnlyKey(get))
  );
};

/**
 * How far the history may exceed the quota for the compactor's writes. Writes to lock queues may exceed the quota by
 * only half as much, so they can't use up this allowance.
 */
const excessBytesMax = 2 * reservedHistoryBytesMax;
/**
 * The compactor's write closes a segment only from this weight on, so that repeated writes don't get a segment each.
 */
const segmentWeightMin = 16_384;

/**
 * Whether a full store accepts the compactor's write: it does until the history exceeds the quota by `excessBytesMax`.
 */
export const admitCompactor = (state: KeyValueState, quotaBytes: number): boolean => {
  if (!chargesHistory(state)) return true;
  const history = state.history!;
  if (history.weight > quotaBytes + excessBytesMax) return false;
  // A compaction frees only whole segments, and its revision is before this write. So put the write into a new segment,
  // or it would keep the current one from being freed.
  if (history.open.weight >= segmentWeightMin) closeSegment(history);
  return true;
};
