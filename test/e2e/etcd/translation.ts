// biome-ignore-all lint/style/useNamingConvention: the field names of etcd.
import { createInterface } from "node:readline";
import type {
  ChangesRequest,
  Keys,
  KeyValue,
  KeyValueCompare,
  KeyValueOperation,
  StoreCommand,
} from "../../../src/store/index.ts";
import type { EtcdGateway, Json } from "./etcd-gateway.ts";

const keysOf = ({ key, end = "" }: Keys) => ({ key: btoa(key), range_end: btoa(end) });

const compareOf = ({ target, relation, value, ...keys }: KeyValueCompare) => ({
  ...keysOf(keys),
  target: target.toUpperCase(),
  result: { "=": "EQUAL", "!=": "NOT_EQUAL", "<": "LESS", ">": "GREATER" }[relation],
  [target === "create" || target === "mod" ? `${target}_revision` : target]:
    typeof value === "string" ? btoa(value) : value,
});

const names = { put: "put", delete: "delete_range", range: "range", transaction: "txn" } as const;

const requestOf = (one: KeyValueOperation): object => {
  if (one.kind === "put")
    return { key: btoa(one.key), value: btoa(one.value as string), lease: one.lease, prev_kv: one.previous };
  if (one.kind === "delete") return { ...keysOf(one), prev_kv: one.previous };
  if (one.kind === "transaction") {
    const inner = (each: KeyValueOperation) => ({ [`request_${names[each.kind]}`]: requestOf(each) });
    return { compare: one.compare.map(compareOf), success: one.success.map(inner), failure: one.failure.map(inner) };
  }
  return {
    ...keysOf(one),
    ...(one.sort && { sort_target: one.sort.by.toUpperCase(), sort_order: one.sort.descending ? "DESCEND" : "ASCEND" }),
    limit: one.limit,
    revision: one.revision,
    keys_only: one.keysOnly,
    count_only: one.countOnly,
    min_mod_revision: one.modRevisionMin,
    max_mod_revision: one.modRevisionMax,
    min_create_revision: one.createRevisionMin,
    max_create_revision: one.createRevisionMax,
  };
};

const entryOf = (kv: Json): KeyValue | null =>
  kv === undefined
    ? null
    : {
        key: atob(kv.key),
        value: atob(kv.value ?? ""),
        createRevision: Number(kv.create_revision),
        modRevision: Number(kv.mod_revision),
        version: Number(kv.version),
        ...(kv.lease && { lease: Number(kv.lease) }),
      };

const responseOf = (one: KeyValueOperation, reply: Json): object => {
  const { kind } = one;
  const { kvs = [], prev_kvs = [], responses = [], deleted = 0, count = 0, more = false, succeeded = false } = reply;
  if (kind === "put") return { kind, ...(one.previous && { previous: entryOf(reply.prev_kv) }) };
  if (kind === "delete")
    return { kind, deleted: Number(deleted), ...(one.previous && { previous: prev_kvs.map(entryOf) }) };
  if (kind === "range") return { kind, entries: kvs.map(entryOf), count: Number(count), more };
  const branch = succeeded ? one.success : one.failure;
  return {
    kind,
    succeeded,
    responses: branch.map((each, at) => responseOf(each, responses[at][`response_${names[each.kind]}`])),
  };
};

const refusals = Object.entries({
  "key is not provided": "empty key",
  "duplicate key": "duplicate key",
  "lease not found": "lease ended",
  "has been compacted": "compacted",
  "future revision": "future revision",
});

const callOf = (command: StoreCommand, nextLease: number): [path: string, body: object] => {
  if (command.kind === "grant") return ["lease/grant", { ID: nextLease, TTL: command.ttlMs / 1_000 }];
  if (command.kind === "renew") return ["lease/keepalive", { ID: command.lease }];
  if (command.kind === "revoke") return ["lease/revoke", { ID: command.lease }];
  if (command.kind === "compact") return ["kv/compaction", { revision: command.revision }];
  return [`kv/${names[command.kind].replace("_", "")}`, requestOf(command)];
};

/** Returns etcd's response in the store's format. etcd's errors carry no revision. */
export const answerOfEtcd = async (etcd: EtcdGateway, command: StoreCommand, nextLease = 0): Promise<object> => {
  const whole = await etcd.call(...callOf(command, nextLease));
  const { message } = whole;
  if (message !== undefined)
    return { kind: "refused", why: refusals.find(([text]) => message.includes(text))?.[1] ?? message };
  const reply = whole.result ?? whole;
  const revision = Number(reply.header.revision);
  if (command.kind === "revoke") return { kind: "revoked", revision };
  if (command.kind === "compact") return { kind: "compacted", revision };
  if (command.kind !== "grant" && command.kind !== "renew")
    return { kind: "done", revision, response: responseOf(command, reply) };
  if (reply.TTL === undefined) return { kind: "refused", why: "lease ended" };
  return { kind: "lease", lease: Number(reply.ID), ttlMs: reply.TTL * 1_000, revision };
};

/** The time to live and the keys of a lease; null if it has ended. */
export const leaseOfEtcd = async (etcd: EtcdGateway, lease: number): Promise<object | null> => {
  const { TTL, grantedTTL, keys = [] } = await etcd.call("lease/timetolive", { ID: lease, keys: true });
  return TTL === "-1" ? null : { ttlMs: grantedTTL * 1_000, keys: keys.map(atob).sort() };
};

/** Returns a watch's events up to revision `last`, or the compaction revision if the watch starts too early. */
export const eventsOfEtcd = async (
  etcd: EtcdGateway,
  { keys, after, previous, only }: ChangesRequest,
  last: number,
): Promise<object[] | number> => {
  const filters = only === undefined ? [] : [only === "put" ? "NODELETE" : "NOPUT"];
  const input = await etcd.stream("watch", {
    create_request: { ...keysOf(keys), start_revision: after + 1, prev_kv: previous, filters },
  });
  const all: object[] = [];
  try {
    for await (const line of createInterface({ input }).on("error", () => undefined)) {
      const { events = [], compact_revision } = JSON.parse(line).result;
      if (compact_revision !== undefined) return Number(compact_revision);
      for (const { type, kv, prev_kv } of events)
        all.push({
          revision: Number(kv.mod_revision),
          key: atob(kv.key),
          entry: type === "DELETE" ? null : entryOf(kv),
          ...(previous && { previous: entryOf(prev_kv) }),
        });
      if (Number(events.at(-1)?.kv.mod_revision) >= last) break;
    }
    return all;
  } finally {
    input.destroy();
  }
};
