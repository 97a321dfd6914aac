import { arrayOf } from "../../../../../client/kv/latin1-bytes.ts";
import type { EtcdEvent } from "../../../../../store/etcd/etcd-types.ts";
import { keyValueLimits } from "../../../../../store/index.ts";
import { bytesOfEvent } from "../../backend/revision-assembly.ts";
import type { Encodable } from "../../schema/message-types.ts";
import { keyValueOf } from "../kv-responses.ts";

export const eventOf = ({ revision, key, entry, previous }: EtcdEvent): Encodable<"Event"> => ({
  type: entry === null ? 1 : 0,
  kv: entry === null ? { key: arrayOf(key), mod_revision: revision } : keyValueOf(entry),
  prev_kv: previous && keyValueOf(previous),
});

/** Splits events into fragments no larger than a request may be. A larger event is alone in its fragment. */
export const fragmentsOf = (events: readonly EtcdEvent[]): EtcdEvent[][] => {
  const fragments: EtcdEvent[][] = [];
  let bytes = Number.POSITIVE_INFINITY;
  for (const event of events) {
    bytes += bytesOfEvent(event);
    if (bytes > keyValueLimits.valueBytesMax) {
      fragments.push([]);
      bytes = bytesOfEvent(event);
    }
    fragments.at(-1)!.push(event);
  }
  return fragments;
};

/** The store passes the same array to all watches of the same keys, so its size is computed once. */
const sizes = new WeakMap<object, number>();

export const bytesOfEvents = (events: readonly EtcdEvent[]): number => {
  let bytes = sizes.get(events);
  if (bytes === undefined) {
    bytes = events.reduce((sum, event) => sum + bytesOfEvent(event), 0);
    sizes.set(events, bytes);
  }
  return bytes;
};

type Body = Encodable<"WatchResponse">;

/** Caches the responses by their array of events. */
const bodies = { whole: new WeakMap<object, readonly Body[]>(), split: new WeakMap<object, readonly Body[]>() };

/** The responses for some events, without header and id. */
export const bodiesOf = (events: readonly EtcdEvent[], allowsFragments: boolean): readonly Body[] => {
  const known = allowsFragments ? bodies.split : bodies.whole;
  if (!known.has(events)) {
    const fragments = allowsFragments ? fragmentsOf(events) : [events];
    known.set(
      events,
      fragments.map((each, at) => ({ fragment: at < fragments.length - 1, events: each.map(eventOf) })),
    );
  }
  return known.get(events)!;
};
