import { type EventId, hashPlain, type TraceEvent } from "../../../model/index.ts";
import type { TraceView } from "./trace-view.ts";

/**
 * The indications of detectors. They never count as restored from a log: a detector starts afresh after a restart, so
 * it may repeat an indication without having read it from a log.
 */
const opinions = /^(?:suspect|restore|crash|trust|leader|restored)$/;

const known = new WeakMap<readonly TraceEvent[], ReadonlySet<EventId>>();

const restoredIn = ({ events, indexOf }: TraceView): ReadonlySet<EventId> => {
  const given = new Set<string>();
  const restored = new Set<EventId>();
  for (const { id, kind, node, name = "", data, cause = -1 } of events) {
    if (kind !== "answer" || opinions.test(name)) continue;
    const key = `${node} ${name} ${hashPlain(0, data ?? null)}`;
    if (given.has(key) && events[indexOf(cause)]?.kind === "recover") restored.add(id);
    given.add(key);
  }
  return restored;
};

/**
 * Whether an event is an indication that a process repeats when it restarts. Diagrams mark such an event, because it
 * would otherwise look like a second execution.
 */
export const isRestored = ({ id, cause = -1 }: TraceEvent, view: TraceView): boolean => {
  if (view.events[view.indexOf(cause)]?.kind !== "recover") return false;
  return known.getOrInsertComputed(view.events, () => restoredIn(view)).has(id);
};
