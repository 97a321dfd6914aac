import type { EtcdEvent, EtcdResult } from "../../../../store/etcd/etcd-types.ts";

/** About the memory of an event, and at least its size on the wire. */
export const bytesOfEvent = ({ key, entry, previous }: EtcdEvent): number =>
  128 + 2 * key.length + (entry?.value.length ?? 0) + (previous?.value.length ?? 0);

/** The store splits a large revision over several results. etcd's clients expect it in one piece. */
export class RevisionAssembly {
  /** The bytes of the events that are kept. */
  bytes = 0;
  #events: EtcdEvent[] = [];

  /** Returns the events of the revisions that are complete with this result, and keeps the others. */
  add({ events, until, skip }: EtcdResult & { readonly kind: "changes" }): readonly EtcdEvent[] {
    if (skip === undefined && this.#events.length === 0) return events;
    const completed = (this.#events[0]?.revision ?? Infinity) <= until ? this.take() : [];
    for (const event of events) {
      (event.revision <= until ? completed : this.#events).push(event);
      if (event.revision > until) this.bytes += bytesOfEvent(event);
    }
    return completed;
  }

  take(): EtcdEvent[] {
    const events = this.#events;
    this.#events = [];
    this.bytes = 0;
    return events;
  }
}
