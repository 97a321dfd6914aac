import { serviceLabels } from "../../replication/verification/labels.ts";
import type { Labels } from "../../simulate/index.ts";

/** Diagram labels for the key-value store. */
export const storeLabels: Labels = {
  ...serviceLabels,
  put: "put({key}, {value})",
  // Requests and responses share these kinds.
  delete: "delete({key?}, deleted {deleted?})",
  transaction: "transaction({compare:condition/conditions?}, {success?}, {succeeded:succeeded/failed?})",
  done: "{response}",
  range: "range({entries.value})",
  refused: "refused({why})",
  grant: "grant({ttlMs} ms)",
  lease: "lease({lease:id})",
  renew: "renew({lease:id})",
  revoke: "revoke({lease:id})",
  "request query": "query({0}, {1.key}, {2:text})",
  watch: "watch({prefix}, from {fromRevision})",
  events: "events({events:event/events}, revision {revision})",
  write: "write({value?}, {changes.key?})",
  lock: "lock(token {token})",
  acquire: "acquire({lock.prefix})",
  "lease renewed": "lease {lease:id} renewed",
  "lease seen": "lease {lease:id} {alive:alive/gone}",
  "lock held": "{name} held, token {token}",
  "fenced write": "fenced write(token {token?})",
  outcome: "{outcome}",
  failed: "failed({why})",
  "request execute": "execute({0}, {1})",
  "request ask": "ask({0})",
  "queries[]": "{key}",
  result: "{outcome.result}",
  query: "query({queries?}, {query.key?})",
  changes: "changes(after {after?}, {events:event/events?})",
};
