// Evaluates the conditions of transactions.
import { isExhausted, type Meter } from "../../replication/apply/work.ts";
import type { Cell } from "../backend/cell.ts";
import type { Disk } from "../backend/stream.ts";
import { valueAs } from "../backend/value-files.ts";
import type { EtcdCompare } from "../etcd/etcd-types.ts";
import { shownLease } from "../leases/lease-id.ts";
import type { Bytes } from "./bytes.ts";
import { visitKeys } from "./key-source.ts";
import { type KeyValueState, leaseOfKey } from "./key-value-state.ts";
import { visitWork } from "./range.ts";
import { keyComparisonWork } from "./sort-heap.ts";
import { spanOf } from "./span.ts";
import { readWork } from "./value-order.ts";

interface Context {
  readonly disk: Disk;
  readonly meter: Meter;
  readonly isEtcd: boolean;
}

const matches = (compare: EtcdCompare, found: Bytes | number | null): boolean => {
  const { relation, target, value } = compare;
  // Every comparison with the value of an absent key fails, even "!=".
  if (target === "value" && found === null) return false;
  const is = found ?? 0;
  if (relation === "=") return is === value;
  if (relation === "!=") return is !== value;
  const [left, right] = target === "lease" ? [BigInt(is), BigInt(value)] : [is, value];
  return relation === "<" ? left < right : left > right;
};

const actual = (
  state: KeyValueState,
  { disk, isEtcd }: Context,
  { target }: EtcdCompare,
  key: Bytes,
  cell: Cell,
): Bytes | number => {
  if (target === "lease") return shownLease(leaseOfKey(state, key), isEtcd);
  if (target === "value") return valueAs({ values: state.values, disk }, cell, "text") as Bytes;
  if (target === "create") return cell.createRevision;
  return target === "mod" ? cell.modRevision : cell.version;
};

/** Whether a condition holds for all its keys. The result is meaningless if the meter is exhausted afterwards. */
export const holds = (state: KeyValueState, compare: EtcdCompare, context: Context): boolean => {
  const { meter } = context;
  let found = false;
  let all = true;
  visitKeys(state, spanOf(compare), null, false, (key, cell) => {
    found = true;
    meter.spent += visitWork + keyComparisonWork(key) + (compare.target === "value" ? readWork + cell.length : 0);
    all = !isExhausted(meter) && matches(compare, actual(state, context, compare, key, cell));
    return all;
  });
  return found ? all : matches(compare, null);
};
