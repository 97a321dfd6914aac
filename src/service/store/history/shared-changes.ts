// A cache for many watches of the same keys. The rows "watch fan-out" of `npm run bench -- etcd-api` show its effect.
import { type Meter, newMeter } from "../../replication/apply/work.ts";
import { plainBytes } from "../../replication/plain-bytes.ts";
import type { Disk } from "../backend/stream.ts";
import { type AnyResult, isEtcd } from "../etcd/dialect.ts";
import { type KeyValueState, oldestNeeded } from "../kv/key-value-state.ts";
import { type AnyChangesRequest, changesAfter } from "./changes.ts";

/** The number of cached results. Each has about a mebibyte at most. */
const resultsMax = 8;

interface Shared {
  readonly request: AnyChangesRequest;
  readonly result: AnyResult;
  readonly work: number;
}

const isSame = (one: AnyChangesRequest, other: AnyChangesRequest): boolean =>
  one.after === other.after &&
  one.keys.key === other.keys.key &&
  one.keys.end === other.keys.end &&
  one.skip === other.skip &&
  one.only === other.only &&
  one.previous === other.previous &&
  isEtcd(one) === isEtcd(other);

const eventBytes = new WeakMap<object, number>();
const noEvents = { events: [] } as const;

/** The same as `plainBytes`, but events that several results share are measured once. */
export const resultBytes = (result: AnyResult): number => {
  // Most watches of separate keys get one event at most, which is quicker to measure than to remember.
  if (result.kind !== "changes" || result.events.length <= 1) return plainBytes(result);
  const { events } = result;
  if (!eventBytes.has(events)) eventBytes.set(events, plainBytes(events) - plainBytes(noEvents.events));
  return eventBytes.get(events)! + plainBytes({ ...result, ...noEvents });
};

/**
 * Wraps `changesAfter` so that equal requests share one result, which is read once. Each request is still charged the
 * full work, so the cache affects only the speed.
 */
export const sharedChanges = (
  disk: Disk,
  eventsMax: number,
): ((state: KeyValueState, request: AnyChangesRequest, meter: Meter) => AnyResult) => {
  let source = { history: null as unknown, revision: 0, oldest: 0, needed: 0 };
  let results: Shared[] = [];
  return (state, request, meter) => {
    // Don't cache a request without `skip`: its result may contain a whole revision of any size.
    if (request.skip === undefined) return changesAfter(state, disk, request, eventsMax, meter);
    const { history, revision } = state;
    const { oldest } = history!;
    const needed = oldestNeeded(state);
    if (
      history !== source.history ||
      revision !== source.revision ||
      oldest !== source.oldest ||
      needed !== source.needed
    ) {
      source = { history, revision, oldest, needed };
      results = [];
    }
    let shared = results.find((each) => isSame(each.request, request));
    if (shared === undefined) {
      const own = newMeter();
      shared = { request, result: changesAfter(state, disk, request, eventsMax, own), work: own.spent };
      results.unshift(shared);
      if (results.length > resultsMax) results.pop();
    }
    meter.spent += shared.work;
    return shared.result;
  };
};
