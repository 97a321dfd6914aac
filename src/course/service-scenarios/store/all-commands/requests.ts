// Random requests of every kind. A workload is drawn before the run, so it cannot know lease ids or revisions: it names
// them relative to what its client will have seen.

import type { LeaseId } from "../../../../service/store/etcd/etcd-types.ts";
import {
  type Keys,
  type KeyValueCompare,
  type KeyValueLimits,
  type KeyValueOperation,
  keyValueLimits,
  type RangeRequest,
} from "../../../../service/store/kv/key-value-types.ts";
import { prefixKeys } from "../../../../service/store/kv/prefix-keys.ts";
import {
  type ChangesRequest,
  type CoordinationLimits,
  coordinationLimits,
  type StoreCommand,
  type StoreQuery,
} from "../../../../service/store/leases/coordination-types.ts";
import type { Draw } from "../../../../tools/simulator/index.ts";
import { hasDialect, leaseFor } from "../model-dialect.ts";

/** What a client has seen of the store. */
export interface Seen {
  revision: number;
  /** The leases that the client has seen, latest first. Some may have ended. */
  leases: readonly LeaseId[];
}

/** The queues that all clients contend for, and also read and write as plain keys. */
export const queues = ["_locks/a/", "_elections/b/"] as const;

/** The longest time to live that the store grants, as a multiple of the shortest. */
const ttlUnitsMax = 4;

/** Limits of the store that are low enough for these requests to reach. The shortest lease lasts `ttlMs`. */
export const limitsFor = (ttlMs: number, graceMs: number): KeyValueLimits & CoordinationLimits => ({
  ...keyValueLimits,
  ...coordinationLimits,
  storeBytesMax: 580,
  operationsMax: 5,
  partEntriesMax: 1,
  leasesMax: 5,
  ttlMsMin: ttlMs,
  ttlMsMax: ttlUnitsMax * ttlMs,
  graceMs,
  changesMax: 6,
  eventsMax: 2,
});

/*
 * In a drawn request, the lease k stands for the k-th latest lease that the client has seen, and so does "#k" at the
 * end of a key. The revision r stands for the latest revision minus (r − 2). For both, 0 still means none.
 */
const drawLease = (draw: Draw): number => draw.pick("lease", [1, 1, 2, 3]);
const drawRevision = (draw: Draw): number => draw.pick("revision", [2, 2, 3, 3, 4, 6, 9, 1]);

const drawKey = (draw: Draw): string =>
  draw.chance("key of a queue", 0.4)
    ? `${draw.pick("queue", queues)}#${drawLease(draw)}`
    : draw.pick("key", ["a", "a/1", "a/2", "b", "a", "b", "_locks/c"]);

const drawKeys = (draw: Draw): Keys => {
  const extent = draw.pick("extent", ["key", "key", "prefix", "queue", "queue", "range", "rest"]);
  if (extent === "prefix") return prefixKeys(draw.pick("prefix", ["a", "a/", "_", ""]));
  if (extent === "queue") return prefixKeys(draw.pick("queue", queues));
  return extent === "key"
    ? { key: drawKey(draw) }
    : { key: drawKey(draw), end: extent === "rest" ? "\0" : drawKey(draw) };
};

const sometimes = <T extends object>(draw: Draw, share: number, fields: () => T): T | null =>
  draw.chance("option", share) ? fields() : null;

const drawFilter = (draw: Draw): Partial<RangeRequest> => ({
  [draw.pick("filter", ["modRevisionMin", "modRevisionMax", "createRevisionMin", "createRevisionMax"])]:
    drawRevision(draw),
});

/** The store answers such reads from its index of the queues. */
const drawQueueRead = (draw: Draw): RangeRequest => ({
  ...prefixKeys(draw.pick("queue", queues)),
  sort: { by: "create", descending: draw.chance("descending", 0.5) },
  limit: draw.between("limit", 1, 2),
  ...sometimes(draw, 0.6, () => drawFilter(draw)),
});

const drawAnyRead = (draw: Draw): RangeRequest => ({
  ...drawKeys(draw),
  ...sometimes(draw, 0.25, () => ({ revision: drawRevision(draw) })),
  ...sometimes(draw, 0.5, () => ({ limit: draw.between("limit", 1, 2) })),
  ...sometimes(draw, 0.5, () => ({
    sort: {
      by: draw.pick("sorted by", ["create", "key", "value", "mod", "version"] as const),
      descending: draw.chance("descending", 0.5),
    },
  })),
  ...sometimes(draw, 0.2, () => ({ [draw.pick("form", ["countOnly", "keysOnly", "asArrays"])]: true })),
  ...sometimes(draw, 0.3, () => drawFilter(draw)),
});

const drawRange = (draw: Draw): RangeRequest =>
  (draw.chance("reads a queue", 0.35) ? drawQueueRead : drawAnyRead)(draw);

const drawCompare = (draw: Draw): KeyValueCompare => {
  const head = { ...drawKeys(draw), relation: draw.pick("relation", ["=", "!=", "<", ">"] as const) };
  const target = draw.pick("target", ["version", "create", "mod", "lease", "value"] as const);
  if (target === "value") return { ...head, target, value: "2" };
  if (target === "version") return { ...head, target, value: draw.below("version", 3) };
  const value = target === "lease" ? drawLease(draw) : drawRevision(draw);
  return { ...head, target, value: draw.chance("compares with none", 0.3) ? 0 : value };
};

const drawOperation = (draw: Draw, value: string, depth: number): KeyValueOperation => {
  const kind = draw.pick("operation", ["put", "put", "put", "delete", "range", "transaction", "transaction"]);
  const previous = draw.chance("previous", 0.5);
  const some = <T>(one: () => T, max: number): T[] => Array.from({ length: draw.between("count", 0, max) }, one);
  if (kind === "delete") return { kind, ...drawKeys(draw), previous };
  if (kind === "range") return { kind, ...drawRange(draw) };
  if (kind === "put" || depth === 2)
    return {
      kind: "put",
      key: drawKey(draw),
      value,
      previous,
      ...sometimes(draw, 0.5, () => ({ lease: drawLease(draw) })),
    };
  const inner = () => drawOperation(draw, value, depth + 1);
  return {
    kind: "transaction",
    compare: some(() => drawCompare(draw), 1),
    success: some(inner, 3),
    failure: some(inner, 2),
  };
};

/**
 * Draws a put, a deletion, or a compaction at a recent revision. It uses only two keys, so that each kind of event
 * often falls exactly on the compacted revision.
 */
export const drawChurn = (draw: Draw, value: string): StoreCommand => {
  const kind = draw.pick("churn", ["put", "delete", "compact"] as const);
  if (kind === "compact") return { kind, revision: draw.pick("revision", [2, 2, 2, 3]) };
  return kind === "put" ? { kind, key: draw.pick("key", ["a", "a/1"]), value } : { kind, ...prefixKeys("a") };
};

/** A command of any kind. Its puts write `value`. Leases last from `ttlMs` to `ttlUnitsMax` times that. */
export const drawCommand = (draw: Draw, value: string, ttlMs: number): StoreCommand => {
  if (!draw.chance("on leases or the history", 0.35)) return drawOperation(draw, value, 0);
  const kind = draw.pick("command", ["grant", "grant", "grant", "renew", "renew", "revoke", "compact"] as const);
  if (kind === "compact") return { kind, revision: drawRevision(draw) };
  if (kind !== "grant") return { kind, lease: drawLease(draw) };
  return { kind, ttlMs: ttlMs * draw.pick("time to live", [1, 1, 2, 2, ttlUnitsMax, ttlUnitsMax, 0, ttlUnitsMax + 1]) };
};

/** A query of any kind except `changes`. */
export const drawQuery = (draw: Draw): Exclude<StoreQuery, ChangesRequest> => {
  const kind = draw.pick("query", ["range", "range", "leases", "lease"] as const);
  if (kind === "range") return drawRange(draw);
  return kind === "leases" ? { kind } : { kind, lease: drawLease(draw) };
};

/** The request of a watch. */
export const drawWatch = (draw: Draw): ChangesRequest => ({
  kind: "changes",
  keys: drawKeys(draw),
  after: drawRevision(draw),
  ...sometimes(draw, 0.5, () => ({ previous: true })),
  ...sometimes(draw, 0.3, () => ({ only: draw.pick("only", ["put", "delete"] as const) })),
});

/** What a number in a field of a drawn request stands for. For the value of a comparison, its `target` decides. */
const meaningOf = (field: string, target: unknown): "lease" | "revision" | "itself" => {
  const name = field === "value" ? String(target) : field;
  if (name === "lease") return name;
  return /^(after|create|mod)$|revision/i.test(name) ? "revision" : "itself";
};

/** Puts real leases and revisions into a drawn request. */
export const resolved = <Request>(request: Request, seen: Seen, isInDialect = false): Request => {
  if (Array.isArray(request)) return request.map((each) => resolved(each, seen, isInDialect)) as Request;
  if (typeof request !== "object" || request === null) return request;
  const isEtcd = isInDialect || hasDialect(request);
  // Without any lease, the client names one that never existed.
  const leaseOf = (k: number): LeaseId => leaseFor(seen.leases[(k - 1) % seen.leases.length] ?? 1, isEtcd);
  const fields = Object.entries(request).map(([field, value]: [string, unknown]) => {
    if (typeof value === "string") return [field, value.replace(/#(\d)$/, (_, k) => `${leaseOf(Number(k))}`)];
    if (typeof value !== "number" || value <= 0) return [field, resolved(value, seen, isEtcd)];
    const meaning = meaningOf(field, (request as { readonly target?: unknown }).target);
    if (meaning === "lease") return [field, leaseOf(value)];
    return [field, meaning === "revision" ? Math.max(1, seen.revision + 2 - value) : value];
  });
  return Object.fromEntries(fields) as Request;
};

const leasesKept = 4;

/** Notes the revisions and leases that an answer or an event mentions. */
export const see = (seen: Seen, value: unknown): void => {
  if (typeof value !== "object" || value === null) return;
  for (const [field, inner] of Object.entries(value)) {
    if (field === "revision") seen.revision = Math.max(seen.revision, inner);
    else if (field === "lease" || field === "leases")
      seen.leases = [...new Set([inner, seen.leases].flat())].slice(0, leasesKept);
    else see(seen, inner);
  }
};
