import { Draws } from "../draws.ts";
import type { TestSettings, WorkloadName } from "../settings.ts";
import { kafka } from "./kafka.ts";
import { broadcast, counter, echo, growOnlySet, linearizableKeyValue, uniqueIds } from "./simple-workloads.ts";
import { transactions } from "./transactions.ts";
import type { MakeWorkload, Workload } from "./workload.ts";

const makers: { readonly [Name in WorkloadName]: MakeWorkload } = {
  echo,
  "unique-ids": uniqueIds,
  broadcast,
  "g-set": growOnlySet,
  "g-counter": counter(0, 2 / 3),
  "pn-counter": counter(-5, 1 / 2),
  "lin-kv": linearizableKeyValue,
  kafka,
  "txn-list-append": transactions("append"),
  "txn-rw-register": transactions("w"),
};

export const makeWorkload = (settings: TestSettings): Workload =>
  makers[settings.workload](settings, new Draws(settings.seed, "requests"));
