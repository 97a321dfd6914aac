import { type EventId, hashPlain, type TraceEvent } from "../../model/index.ts";
import type { TraceView } from "./trace-view.ts";

/** A detector starts afresh after a restart, and may reach its old opinion without a log. */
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

/** Whether a restart repeats an earlier indication of its process. Unmarked, that looks like a second execution. */
export const isRestored = ({ id, cause = -1 }: TraceEvent, view: TraceView): boolean => {
  if (view.events[view.indexOf(cause)]?.kind !== "recover") return false;
  if (!known.has(view.events)) known.set(view.events, restoredIn(view));
  return known.get(view.events)!.has(id);
};
