import type { LongPolling } from "../../replication/state-machine.ts";
import type { Disk } from "../backend/stream.ts";
import { countBelow } from "../backend/tree-node.ts";
import { visitChanges } from "../history/change-log.ts";
import { recentRevision } from "../history/history.ts";
import type { Bytes } from "../kv/bytes.ts";
import type { KeyValueState } from "../kv/key-value-state.ts";
import { liesIn, spanOf } from "../kv/span.ts";
import type { ChangesRequest, StoreQuery, StoreResult } from "../leases/coordination-types.ts";

/** Watches wait at a replica until one of their keys changes. */
export const watchPolling = (disk: Disk): LongPolling<KeyValueState, StoreQuery, StoreResult> => ({
  isEmpty: (result) => result.kind === "changes" && result.events.length === 0 && result.more !== true,
  position: ({ revision }) => revision,
  resumed: (query, after) => ({ ...(query as ChangesRequest), after }),
  topicOf(query) {
    const { key, end = "" } = (query as ChangesRequest).keys;
    return end === "" ? key : null;
  },
  changesSince({ history }, position) {
    const changed: Bytes[] = [];
    visitChanges(history!, disk, { after: position }, (key) => changed.push(key) > 0);
    changed.sort();
    const recent = recentRevision(history!);
    return {
      topics: changed,
      horizon: recent,
      concern(query) {
        const { keys, after } = query as ChangesRequest;
        // A watch of quiet keys learns the revision in time, or it could not resume at another replica.
        if (after + 1 < recent) return true;
        const first = changed[countBelow(changed, keys.key)];
        return first !== undefined && liesIn(first, spanOf(keys));
      },
    };
  },
});
