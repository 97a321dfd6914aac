import type { NodeId } from "../../../../model/index.ts";
import type { LockRequest } from "../../../../service/store/coordinator/coordinator-port.ts";
import type { EtcdKeyValue, LeaseId } from "../../../../service/store/etcd/etcd-types.ts";
import type { AnyProperty } from "../../../../tools/checkers/index.ts";
import { spelledOut } from "../../../../tools/checkers/output-difference.ts";
import { eventsOf, type StoreModelLimits } from "../coordination-model.ts";
import type { ModelStore } from "../key-value-model.ts";
import { restOf } from "./answer-properties.ts";
import { againstModel, type Call, latestOf, type ModelRun } from "./model-run.ts";

const leaseOf = ({ followed }: Call): number | undefined => followed.find((record) => record.kind === "renewed")?.lease;
const grantOf = ({ followed }: Call) => followed.find((record) => record.kind === "acquired")?.grant;
const isReleased = ({ followed }: Call): boolean => followed.some(({ kind }) => kind === "release");

const queueOf = ({ entries }: ModelStore, prefix: string): readonly EtcdKeyValue[] =>
  entries.filter(({ key }) => key.startsWith(prefix));

/** Whether a key with this token is in its queue, and no older key is. */
const isHolder = (store: ModelStore, prefix: string, key: string, token: number): boolean => {
  const queue = queueOf(store, prefix);
  return (
    queue.some((entry) => entry.key === key && entry.createRevision === token) &&
    queue.every(({ createRevision }) => createRevision >= token)
  );
};

/** STORE4: a lock is granted to the head of its queue. Revisions increase, so the fencing tokens then increase too. */
export const locksFollowQueue = (limits: StoreModelLimits): AnyProperty =>
  againstModel(limits, {
    id: "STORE4",
    name: "Lock order",
    text: "A client acquires a lock once, after its key has become the oldest of the queue. Its token is that key's revision.",
    init: () => ({}),
    followed(s, { call, record }, report) {
      const { node, asked, from } = call;
      if (asked.kind !== "acquire") return;
      const stores = s.versions.slice(from).map(({ store }) => store);
      const { lock } = asked;
      const key = lock === null ? "" : `${lock.prefix}${leaseOf(call)}`;
      if (record.kind === "ended" && record.ending.kind === "taken") {
        const isTaken = (store: ModelStore) => queueOf(store, lock!.prefix).some((entry) => entry.key !== key);
        if (lock?.waits !== false || !stores.some(isTaken))
          report.violated(`process ${node} gives up on a lock that is free, or for which it should wait`);
      }
      if (record.kind === "ended" && record.ending.kind === "released" && !isReleased(call))
        report.violated(`process ${node} is notified of a release that it did not request`);
      if (record.kind !== "acquired") return;
      report.premise();
      const { grant } = record;
      if (grantOf(call) !== undefined) report.violated(`process ${node} acquires ${spelledOut(grant)} twice`);
      else if (grant.lease !== leaseOf(call) || grant.key !== key)
        report.violated(`process ${node} acquires ${spelledOut(grant)}, but its lease is ${leaseOf(call)}`);
      else if (lock !== null && !stores.some((store) => isHolder(store, lock.prefix, key, grant.token)))
        report.violated(`process ${node} acquires ${spelledOut(grant)}, which was never the oldest key of its queue`);
    },
  });

/** STORE5: a lease lasts, in real time, for as long as its client relies on it. */
export const leasesOutlastClaims = (limits: StoreModelLimits): AnyProperty =>
  againstModel<{ readonly promises: Map<LeaseId, { node: NodeId; untilMs: number }>; readonly expired: Set<LeaseId> }>(
    limits,
    {
      id: "STORE5",
      name: "Lease safety",
      text: "A lease does not expire before the time on which its client relies. By then the client has renewed it or reported the loss.",
      init: () => ({ promises: new Map(), expired: new Set() }),
      followed({ promises, expired }, { call, record, atMs }, report) {
        const { node } = call;
        const lease = record.kind === "renewed" ? record.lease : (leaseOf(call) ?? 0);
        if (record.kind === "renewed") promises.set(lease, { node, untilMs: atMs + record.forMs });
        if (record.kind !== "renewed" && record.kind !== "acquired") return;
        report.premise();
        if (expired.has(lease)) report.violated(`process ${node} relies on lease ${lease}, which has expired`);
      },
      applied({ promises, expired, calls }, { version, isFirst, atMs }, report) {
        for (const lease of isFirst ? version.expired : []) {
          expired.add(lease);
          const promise = promises.get(lease);
          const isHeld = [...calls.values()].some((call) => leaseOf(call) === lease && !isReleased(call));
          if (promise !== undefined && (isHeld || atMs < promise.untilMs))
            report.violated(`lease ${lease} expires while process ${promise.node} relies on it`);
        }
      },
    },
  );

/** What a claim still has to report, given the model's state. */
const owedByClaim = (store: ModelStore, call: Call, lock: LockRequest | null): string | null => {
  const lease = leaseOf(call);
  const grant = grantOf(call);
  if (lease === undefined) return "never gets its lease";
  if (!store.leases.some((one) => one.lease === lease)) return `never learns that lease ${lease} has ended`;
  if (lock === null) return grant === undefined ? `never acquires lease ${lease}` : null;
  const { prefix } = lock;
  if (grant !== undefined)
    return isHolder(store, prefix, grant.key, grant.token) ? null : `never learns that it has lost ${grant.key}`;
  if (!lock.waits) return `waits for ${prefix}, although it should only try`;
  const queue = queueOf(store, prefix);
  // A waiter watches only its predecessor, so it may not know that its own key was deleted.
  const own = queue.find(({ key }) => key === `${prefix}${lease}`);
  const waits = queue.some((entry) => entry !== own && entry.createRevision <= (own ?? entry).createRevision);
  return waits ? null : `keeps waiting for ${prefix}, which is free`;
};

const owedBy = (store: ModelStore, call: Call): string | null => {
  const { asked } = call;
  if (asked.kind === "execute" || asked.kind === "query" || isReleased(call))
    return `never learns the end of ${spelledOut(asked)}`;
  if (asked.kind === "acquire") return owedByClaim(store, call, asked.lock);
  const [event] = eventsOf(store, restOf(call, asked.request), store.revision);
  return event === undefined ? null : `never gets the change of ${event.key} at revision ${event.revision}`;
};

const pendingIn = (run: ModelRun): string | null => {
  const store = latestOf(run);
  const calls = [...run.calls.values()];
  for (const call of calls) {
    const owed = owedBy(store, call);
    if (owed !== null) return `process ${call.node} ${owed}`;
  }
  const abandoned = store.leases.find(({ lease }) => !calls.some((call) => leaseOf(call) === lease));
  return abandoned === undefined ? null : `lease ${abandoned.lease} has no client, and never expires`;
};

/** STORE6: clients catch up with the store. */
export const clientsCatchUp = (limits: StoreModelLimits): AnyProperty =>
  againstModel(limits, {
    id: "STORE6",
    name: "Progress",
    text: "Eventually calls end, watches have all events, free locks are acquired, losses are reported, and abandoned leases expire.",
    init: () => ({}),
    followed: (_s, _step, report) => report.premise(),
    pending: pendingIn,
  });
