import type { EtcdEvent, EtcdResult } from "../../../../store/etcd/etcd-types.ts";

/** Estimates the memory that an event takes. The estimate is never below the event's size on the wire. */
export const bytesOfEvent = ({ key, entry, previous }: EtcdEvent): number =>
  128 + 2 * key.length + (entry?.value.length ?? 0) + (previous?.value.length ?? 0);

/**
 * Joins the events of a large revision. The store splits them over several results, but etcd's clients expect them in
 * one.
 */
export class RevisionAssembly {
  /** The bytes of the events that are kept. */
  bytes = 0;
  #events: EtcdEvent[] = [];

  /** Returns the events of the revisions that this result completes, and keeps the events of an incomplete revision. */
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
