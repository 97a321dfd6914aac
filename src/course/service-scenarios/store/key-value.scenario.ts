import { keyValueMachine } from "../../../service/store/kv/key-value-machine.ts";
import {
  type KeyValueOperation,
  keyValueLimits,
  type RangeRequest,
} from "../../../service/store/kv/key-value-types.ts";
import type { AnyScenario, Draw } from "../../../tools/simulator/index.ts";
import { replicate } from "../replication/replicate.ts";
import type { CallMaker } from "../replication/service-workload.ts";
import { keyValueModel } from "./key-value-model.ts";
import { storeLabels } from "./labels.ts";
import { storeViews } from "./store.views.ts";

const keys = ["a", "b", "c"];

const versionBelow = (key: string, value: number): KeyValueOperation & { readonly kind: "transaction" } => ({
  kind: "transaction",
  compare: [{ key, target: "version", relation: "<", value }],
  success: [],
  failure: [{ kind: "delete", key }],
});

/** Reads, writes and transactions. Each value names its client and call, so all puts are distinct. */
const calls: CallMaker<KeyValueOperation, RangeRequest> = (draw: Draw, client, call) => {
  const key = draw.pick("key", keys);
  const put = { kind: "put", key, value: `${client}.${call}`, previous: draw.chance("previous", 0.5) } as const;
  const upTo = { key: "a", end: key, previous: true } as const;
  switch (draw.below("operation", 6)) {
    case 0:
      return { kind: "query", query: draw.chance("all", 0.5) ? { key: "a", end: "c" } : { key } };
    case 1:
      return { kind: "execute", command: put };
    case 2:
      return { kind: "query", query: { key: "a", end: "\0", limit: draw.between("limit", 0, 2) } };
    case 3:
      // A range excludes its end, so the put does not write a key that this transaction deletes.
      return {
        kind: "execute",
        command: { kind: "transaction", compare: [], success: [{ kind: "delete", ...upTo }, put], failure: [] },
      };
    default:
      return {
        kind: "execute",
        command: { ...versionBelow(key, draw.between("version", 1, 2)), success: [put] },
      };
  }
};

const replicated = replicate(keyValueMachine({ partEntriesMax: 1 }), {
  limits: { expiryMs: 40 },
  replica: { passMs: 20 },
  hashEvery: 6,
  client: { retryMs: { from: 40, to: 60 } },
}).scenario({
  id: "service/key-value",
  title: "A replicated key-value store: sessions expire, clients give up",
  labels: storeLabels,
  about:
    "Sessions expire while commands are in flight, and clients give up early. A command of an expired session is refused, never applied. Every failure says whether its command took effect.",
  calls,
  specification: keyValueModel(keyValueLimits),
  timeoutMs: 1_500,
  callsEach: 0,
  pauseMs: 100,
  dials: { loss: 0.1 },
});

export const keyValueScenario: AnyScenario = { ...replicated, views: storeViews };
